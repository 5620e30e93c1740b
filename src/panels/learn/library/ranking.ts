import { memoize } from 'es-toolkit/function';
import MiniSearch from 'minisearch';
import { sum } from '../../../sim/data/arithmetic.ts';
import { contentWords, indexedWords, relatedWords, stem, variableNamesIn } from './query-words.ts';
import type { SearchDocument, SearchPassage } from './search-documents.ts';

/**
 * The weight of a match in each field. A word counts once for a document: in the best field that contains it, or in the
 * passage that the result quotes (the field `text`).
 */
const FIELD_WEIGHTS: Readonly<Record<string, number>> = {
  title: 1,
  longTitle: 0.7,
  topics: 0.5,
  category: 0.6,
  summary: 0.6,
  keywords: 0.5,
  body: 0.28,
  text: 0.55,
};

/**
 * A title with more words than this is indexed as `longTitle`. It is a sentence, so each of its words says less about
 * the topic.
 */
const MAX_TITLE_WORDS = 7;

/** The factor for a query word that occurs only in a passage other than the one being scored. */
const ELSEWHERE_WEIGHT = 0.4;

/** The factor for an inexact match: a synonym, or a word that only starts with the typed one. */
const INEXACT_WEIGHT = 0.7;

/**
 * Words that get `LINKING_WEIGHT`, as bare numbers do. They are rare in titles, which would make them score highly, but
 * they say less than the words that they link.
 */
const LINKING_WORDS = [
  'before',
  'after',
  'during',
  'while',
  'without',
  'each',
  'other',
  'not',
  'only',
  'all',
  'same',
];
const LINKING_WEIGHT = 0.3;

/**
 * The factor for a word that appears in no title or topic. Such a word is probably rare by accident, and not a
 * technical term.
 */
const INCIDENTAL_WEIGHT = 0.55;

/**
 * The factor for the name of a variable or a message. It is above 1, because such a name also says which protocol is
 * meant.
 */
const VARIABLE_WEIGHT = 1.8;

/** The share of a word's score that comes from BM25, which prefers short texts and repeated mentions. */
const BM25_SHARE = 0.25;

/**
 * The score bonus for each pair of adjacent query words that are also adjacent in the title, the summary or the
 * passage.
 */
const PHRASE_BONUS = 0.15;

/**
 * The score bonus for a title whose words are all in the query. It shrinks with the share of words matched, and needs
 * at least two.
 */
const TITLE_BONUS = 0.35;

/** Only this many of the best documents are scored again with the phrase and title bonuses. */
const REREAD_DOCUMENTS = 60;

/** Documents that score less than this share of the best one are left out. */
const MIN_SCORE_SHARE = 0.25;

/** Where one word or name of a query occurs. */
export interface QueryTermMatches {
  /** The score of each matching entry, keyed by its index in `TextIndex.entries`. */
  readonly scores: ReadonlyMap<number, number>;
  readonly rarity: number;
  /** The stems that matched. */
  readonly terms: readonly string[];
}

/** A document, or one of its passages. */
interface Entry {
  readonly id: number;
  readonly document: SearchDocument;
  readonly passage?: SearchPassage;
}

/**
 * The full-text index of all documents. `entries` has the documents themselves first, in order, and then their
 * passages.
 */
export interface TextIndex {
  readonly entries: readonly Entry[];
  /** Scores the entries that contain a word or one of its synonyms. Rare words score higher. */
  readonly match: (word: string, isPrefix: boolean) => QueryTermMatches;
  readonly stemsOf: (text: string) => readonly string[];
}

const fieldsOf = ({ document: { title, ...fields }, passage }: Entry): object =>
  passage ?? {
    ...fields,
    [contentWords(title).length > MAX_TITLE_WORDS ? 'longTitle' : 'title']: title,
  };

/** Indexes the documents and their passages. */
export const indexText = (documents: readonly SearchDocument[]): TextIndex => {
  const entries: readonly Entry[] = [
    ...documents.map((document, id) => ({ id, document })),
    ...documents.flatMap((document, id) =>
      (document.passages ?? []).map((passage) => ({ id, document, passage })),
    ),
  ];
  const stemOf = memoize(stem);
  const index = new MiniSearch({
    fields: Object.keys(FIELD_WEIGHTS),
    tokenize: indexedWords,
    processTerm: stemOf,
    searchOptions: { boost: FIELD_WEIGHTS },
  });
  index.addAll(entries.map((entry, id) => ({ ...fieldsOf(entry), id })));

  const variables = new Set(
    entries.flatMap(({ passage }) =>
      passage?.isCode ? variableNamesIn(passage.text).map(stemOf) : [],
    ),
  );

  const vocabulary = new Set(
    documents.flatMap(({ category, keywords = [], title, topics }) => {
      const names = [
        category,
        ...keywords,
        ...topics,
        contentWords(title).length > MAX_TITLE_WORDS ? '' : title,
      ];
      return indexedWords(names.join(' ')).map(stemOf);
    }),
  );
  const importanceOf = (word: string): number => {
    if (LINKING_WORDS.includes(word) || /^\d+$/.test(word)) return LINKING_WEIGHT;
    if (variables.has(stemOf(word))) return VARIABLE_WEIGHT;
    return [word, ...relatedWords(word)].some((each) => vocabulary.has(stemOf(each)))
      ? 1
      : INCIDENTAL_WEIGHT;
  };

  const match = (word: string, isPrefix: boolean): QueryTermMatches => {
    const own = stem(word);
    const hits = index.search([word, ...relatedWords(word)].join(' '), {
      prefix: (term) => isPrefix && term === own,
    });
    const holders = new Set(hits.map(({ id }) => entries[id]?.id)).size;
    const rarity = holders && Math.log(2 + documents.length / holders) * importanceOf(word);
    const scores = hits.map((hit) => {
      const weights = Object.entries(hit.match).flatMap(([term, fields]) =>
        fields.map((field) => (FIELD_WEIGHTS[field] ?? 0) * (term === own ? 1 : INEXACT_WEIGHT)),
      );
      const bm25 = hit.score / (hits[0]?.score ?? hit.score);
      return [hit.id, rarity * (Math.max(...weights) + BM25_SHARE * bm25)] as const;
    });
    return {
      scores: new Map(scores),
      rarity,
      terms: [...new Set(hits.flatMap(({ terms }) => terms))],
    };
  };
  // Whole words are memoized, because every keystroke searches for the query's earlier words again.
  const matchWhole = memoize((word) => match(word, false));
  return {
    entries,
    match: (word, isPrefix) => (isPrefix ? match(word, true) : matchWhole(word)),
    stemsOf: memoize((text) => contentWords(text).map(stemOf)),
  };
};

/** A document that matches a query, with its best passage if any matches. */
export interface SearchHit extends Entry {
  readonly score: number;
}

const byScore = (a: SearchHit, b: SearchHit): number => b.score - a.score;

/**
 * If a word occurs both in a passage and in the document's own fields, the lower of the two scores is added with this
 * factor.
 */
const REPEAT_WEIGHT = 0.25;

/** Scores a document with each of its matching entries, best first. Lacking some of the words lowers a score. */
const scoreEntries = (
  { entries }: TextIndex,
  words: readonly QueryTermMatches[],
  id: number,
  indexes: readonly number[],
): readonly SearchHit[] => {
  const total = sum(words.map(({ rarity }) => rarity));
  const columns = words.map(({ rarity, scores }) => ({
    rarity,
    scores,
    own: scores.get(id) ?? 0,
    elsewhere: ELSEWHERE_WEIGHT * Math.max(...indexes.map((index) => scores.get(index) ?? 0)),
  }));
  return indexes
    .flatMap((index) => {
      let [score, covered] = [0, 0];
      for (const { elsewhere, own, rarity, scores } of columns) {
        const here = index === id ? 0 : (scores.get(index) ?? 0);
        score += Math.max(own, here, elsewhere) + REPEAT_WEIGHT * Math.min(own, here);
        covered += own + here > 0 ? rarity : Math.sign(elsewhere) * ELSEWHERE_WEIGHT * rarity;
      }
      const entry = entries[index];
      return entry ? { ...entry, score: (score * covered) / total } : [];
    })
    .sort(byScore);
};

const pairsOf = (stems: readonly string[]): readonly string[] =>
  stems.slice(1).map((each, index) => `${stems[index]} ${each}`);

/** Ranks the documents by their title and best passage together, so that words count most where they occur together. */
export const rankDocuments = (
  index: TextIndex,
  words: readonly QueryTermMatches[],
  phrase: readonly string[],
  weightOf: (document: SearchDocument) => number,
): readonly SearchHit[] => {
  const found = new Map<number, number[]>();
  for (const each of new Set(words.flatMap(({ scores }) => [...scores.keys()]))) {
    const id = index.entries[each]?.id ?? each;
    found.set(id, [...(found.get(id) ?? []), each]);
  }
  const stems = phrase.flatMap((word) => [word, ...relatedWords(word)]).map(stem);
  const pairs = pairsOf(phrase.map(stem));
  const withPhrases = (hit: SearchHit): SearchHit => {
    const texts = [hit.document.title, hit.document.summary, hit.passage?.text ?? ''];
    const present = texts.flatMap((text) => pairsOf(index.stemsOf(text)));
    const count = pairs.filter((pair) => present.includes(pair)).length;
    const title = index.stemsOf(hit.document.title);
    const shared = title.filter((each) => stems.includes(each)).length;
    const titleShare = shared > 1 ? shared / title.length : 0;
    return { ...hit, score: hit.score * (1 + PHRASE_BONUS * count + TITLE_BONUS * titleShare) };
  };
  const ranked = [...found]
    .map(([id, indexes]) =>
      scoreEntries(index, words, id, indexes).map((hit) => ({
        ...hit,
        score: hit.score * weightOf(hit.document),
      })),
    )
    .sort(([a], [b]) => (b?.score ?? 0) - (a?.score ?? 0))
    .flatMap((hits, position) =>
      (position < REREAD_DOCUMENTS ? hits.map(withPhrases).sort(byScore) : hits).slice(0, 1),
    )
    .sort(byScore);
  return ranked.filter(({ score }) => score >= MIN_SCORE_SHARE * (ranked[0]?.score ?? 0));
};
