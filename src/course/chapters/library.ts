/** The built-in chapters in course order. Each has its text in `texts/ID.md` and opens at `#/chapter/ID`. */
export const chapterIds = [
  'system-models',
  'failure-detection',
  'time',
  'broadcast',
  'replication',
  'consistency',
  'quorums',
  'eventual-consistency',
  'transactions',
  'atomic-commit',
  'paxos',
  'raft',
  'reconfiguration',
  'byzantine-faults',
] as const;

/** The second parts of long chapters, each with the sections whose released links name the first part. */
const SECOND_PARTS = [
  {
    of: 'reconfiguration',
    id: 'coordination',
    sections: [
      'zab-and-primary-order',
      'zookeeper',
      'locks-leases-and-fencing',
      'many-groups-multi-raft',
    ],
  },
];

/** Released links name these sections by the chapter that they were in. */
const MOVED_SECTIONS = [
  ...SECOND_PARTS,
  { of: 'raft', id: 'replication', sections: ['real-incidents'] },
];

/** Returns a chapter's reference, followed by that of its second part if it has one. */
export const partsOfChapter = (first: string): readonly string[] => [
  first,
  ...SECOND_PARTS.filter(({ of }) => of === first).map(({ id }) => id),
];

/** The chapter that closes the course. It belongs to no unit, so it changes no score, completion or checksum. */
export const CLOSING_CHAPTER = { id: 'choosing-a-design', title: 'Choosing a design' } as const;

/** Every built-in text in reading order, with its chapter's number and its label: `12`, `13, part 2`. */
export const chapterTexts = [...chapterIds, CLOSING_CHAPTER.id].flatMap((first, index) =>
  partsOfChapter(first).map((id, part, all) => ({
    id,
    number: index + 1,
    label: all.length > 1 ? `${index + 1}, part ${part + 1}` : `${index + 1}`,
  })),
);

/** The IDs of those texts. */
export const textIds: readonly string[] = chapterTexts.map(({ id }) => id);

/** Returns the ID of the text that has a section of a chapter. */
export const textIdOf = (chapter: string, section: string): string =>
  MOVED_SECTIONS.find(({ of, sections }) => of === chapter && sections.includes(section))?.id ??
  chapter;

/** Returns the address of the text that has a link's section. */
export const textAddressOf = (hash: string): string => {
  const [address = '', query] = hash.split('?');
  const section = new URLSearchParams(query).get('section') ?? '';
  return address.replace(/(?<=^#\/chapter\/)[a-z-]+$/, (id) => textIdOf(id, section));
};

/** The chapters that were added after the first twelve. Older links and scores do not count them. */
export const LATER_CHAPTERS: readonly string[] = ['transactions', 'reconfiguration'];

/** Returns the address of a unit of the built-in course, counted from 1. The final quiz follows the last unit. */
export const unitAddress = (number: number): string =>
  `#/course?unit=${chapterIds[number - 1] ?? number - LATER_CHAPTERS.length}`;

/** Returns whether a text names a built-in chapter, or is a link that contains a lecturer's own. */
export const isChapterReference = (text: string): boolean =>
  textIds.includes(text) || /^\S*#\/chapter\/\d+\/[\w-]+$/.test(text);

/** Returns the address of a chapter reference. */
export const chapterAddress = (reference: string): string =>
  reference.includes('#/') ? reference.slice(reference.indexOf('#/')) : `#/chapter/${reference}`;
