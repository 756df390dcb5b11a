// Typo correction, and the search inside compound words.

// vocabulary returns the words of the spelling shard, each with the number of units that contain it.
async function vocabulary() {
  if (!decoded.spelling) {
    const [terms, rest] = splitShard(await load("spelling")),
      r = reader(rest);
    decoded.spelling = terms.map((word) => ({ word, units: r.gamma() }));
  }
  return decoded.spelling;
}

// compoundsWith returns the most common words that have a word as a later part, such as "abortcontroller" for
// "controller". A short word must be the last part, because it often occurs inside words by chance.
async function compoundsWith(part) {
  if (size(part) < 4) return [];
  const found = (await vocabulary()).filter(
    ({ word }) => word.includes(part, 4) && (size(part) > 5 || word.endsWith(part)),
  );
  return found
    .sort((a, b) => b.units - a.units)
    .slice(0, 8)
    .map(({ word }) => word);
}

// British and American spellings, with the endings that can follow them.
const spellingPairs = [
  ["is", "iz", "e[sdr]?|ers|ing|ations?|able"], // sanitise
  ["ys", "yz", "e[sdr]?|ers|ing"], // analyse
  ["our", "or", "s?|ed|ing|al|ite"], // colour
  ["tre", "ter", "s?"], // centre
  ["ence", "ense", "s?"], // defence
  ["ogue", "og", "s?"], // catalogue
];

// variantsOf returns the American spelling of a British word, or the reverse. They may not be real words.
function variantsOf(word) {
  const swap = (from, to, endings) => word.replace(new RegExp(`(...)${from}(${endings})$`), `$1${to}$2`);
  return spellingPairs
    .flatMap(([british, american, endings]) => [swap(british, american, endings), swap(american, british, endings)])
    .filter((variant) => variant !== word);
}

// correct returns the likely correction for a misspelled word and the number of wrong letters, or undefined.
async function correct(typed) {
  const letters = Array.from(typed),
    most = letters.length < 8 ? 1 : 2,
    candidates = [];
  if (letters.length < 5 || !/^\p{L}+$/u.test(typed)) return;
  for (const { word, units } of await vocabulary()) {
    const other = Array.from(word),
      wrong = edits(letters, other, most);
    if (wrong > most) continue;
    let prefix = 0;
    while (prefix < letters.length && letters[prefix] === other[prefix]) prefix++;
    candidates.push({ word, wrong, prefix, units });
  }
  return candidates.sort((a, b) => a.wrong - b.wrong || b.prefix - a.prefix || b.units - a.units)[0];
}

// edits returns the edit distance of two lists of letters, up to most + 1. Swapping two neighbors is one edit.
function edits(a, b, most) {
  if (Math.abs(a.length - b.length) > most) return most + 1;
  let before,
    row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 0; i < a.length; i++) {
    let next = [i + 1];
    for (let j = 0; j < b.length; j++) {
      let n = row[j];
      if (a[i] !== b[j]) {
        n = 1 + Math.min(row[j], row[j + 1], next[j]);
        if (i && j && a[i] === b[j - 1] && a[i - 1] === b[j]) n = Math.min(n, before[j - 1] + 1);
      }
      next.push(n);
    }
    if (Math.min.apply(null, next) > most) return most + 1;
    before = row;
    row = next;
  }
  return Math.min(row[b.length], most + 1);
}
