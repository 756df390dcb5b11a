// Starts "atelier lsp" from the PATH. The server provides all features.
const vscode = require("vscode");
const { execFile } = require("node:child_process");
const { LanguageClient } = require("vscode-languageclient/node");

const missingProgram =
  "VS Code can't run atelier. Install it in a folder on the PATH of your login shell, then restart VS Code.";

const documentSelector = [
  { scheme: "file", language: "markdown" },
  // Fixes and renames also edit these files, so the server needs their unsaved text.
  { scheme: "file", pattern: "**/{atelier.yaml,phase.json,.atelier-baseline.json}" },
];

// VS Code has its own Markdown server, for headings and for the destinations of links. These functions drop the answers
// that would appear twice.
const middleware = {
  provideDocumentSymbols() {
    return [];
  },
  async provideWorkspaceSymbols(query, token, next) {
    const symbols = await next(query, token);
    const isHeading = (symbol) => symbol.kind === vscode.SymbolKind.String;
    return symbols?.filter((symbol) => !isHeading(symbol));
  },
  provideDefinition(document, position, token, next) {
    return isInDestination(document, position) ? [] : next(document, position, token);
  },
  provideCompletionItem(document, position, context, token, next) {
    return isInDestination(document, position) ? [] : next(document, position, context, token);
  },
  provideReferences(document, position, options, token, next) {
    const isHeading = /^ {0,3}#+ /.test(document.lineAt(position).text);
    if (isHeading || isInDestination(document, position)) {
      return next(document, position, { includeDeclaration: false }, token);
    }
    return next(document, position, options, token);
  },
};

// Reports whether a position is in the destination of a link: after "](", or after "[label]:".
function isInDestination(document, position) {
  const before = document.lineAt(position).text.slice(0, position.character);
  const isInline = before.lastIndexOf("](") > before.lastIndexOf(")");
  return isInline || /^ {0,3}\[[^^\]][^\]]*\]: *\S*$/.test(before);
}

// The client's own message for a missing program doesn't name the cause, so the extension tries the program first.
function canRunAtelier() {
  return new Promise((resolve) => execFile("atelier", ["--version"], (error) => resolve(!error)));
}

let client;

exports.activate = async () => {
  if (!(await canRunAtelier())) {
    vscode.window.showErrorMessage(missingProgram);
    return;
  }
  const server = { command: "atelier", args: ["lsp"] };
  client = new LanguageClient("atelier", "atelier", server, { documentSelector, middleware });
  await client.start();
};

exports.deactivate = () => client?.stop();
