// Runs the search client in Node.js: run.js CLIENT FOLDER < queries. For each query, it prints the results
// and the scripts that a fresh client loads for the first four results.
const fs = require("fs"),
  path = require("path"),
  vm = require("vm");
const [client, folder] = process.argv.slice(2);
const code = new vm.Script(fs.readFileSync(client, "utf8"));
const shards = {};

function fresh() {
  const loaded = [];
  const context = vm.createContext({});
  context.window = context;
  context.document = {
    currentScript: { src: "file:///site/assets/search.js" },
    querySelectorAll: () => [],
    createElement: () => ({}),
    head: {
      append(script) {
        const name = path.basename(script.src).split("?")[0];
        loaded.push(name);
        shards[name] ||= new vm.Script(fs.readFileSync(path.join(folder, name), "utf8"));
        shards[name].runInContext(context);
        setImmediate(script.onload);
      },
    },
  };
  code.runInContext(context);
  return { api: context.atelierSearch, loaded };
}

async function main() {
  const input = JSON.parse(fs.readFileSync(0, "utf8"));
  const { api: texts } = fresh();
  const words = (input.texts || []).map((text) => Array.from(texts.words(text)));
  const stems = words.map((list) => list.map(texts.stem));
  const shared = fresh(),
    answers = [];
  for (const query of input.queries || []) {
    const { api, loaded } = input.cold ? fresh() : shared;
    const found = await api.find(query);
    await api.describe(found.slice(0, 4));
    const first = loaded.slice(),
      all = await api.describe(found.slice(0, 10));
    const marked = (text) =>
      api
        .highlights(text, found.highlighted)
        .map((h) => text.slice(h.start, h.end))
        .join(" ");
    answers.push({
      first,
      missing: found.missing,
      corrected: found.corrected,
      weak: found.weak,
      results: all.map((r) => ({
        url: r.url,
        tier: r.tier,
        score: r.score,
        label: r.label,
        excerpt: r.excerpt,
        violation: r.violation || "",
        marked: marked(r.excerpt),
      })),
    });
  }
  process.stdout.write(JSON.stringify({ words, stems, answers }));
}
main().catch((e) => {
  console.error(e);
  process.exit(1);
});
