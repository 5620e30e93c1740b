import { storyIndex } from 'virtual:story-index';
import { loadBuiltInCourse } from '../../../course/built-in-address.ts';
import { chapterAddress, chapterTexts } from '../../../course/chapters/library.ts';
import { PROTOCOL_SECTIONS } from '../../../course/chapters/protocol-sections.ts';
import { chapterOf } from '../../../course/chapters/protocols.ts';
import { CHECK_PREFIX } from '../../../course/checks/library.ts';
import { parseCourse } from '../../../course/course-text.ts';
import { exerciseKinds } from '../../../course/exercises/library.ts';
import { chapterItem } from '../../../course/items/chapter.ts';
import { listCourse } from '../../../course/listing.ts';
import type { CatalogueProtocol } from '../../../protocols/catalogue-entry.ts';
import { FREE_PLAY, FREE_PLAY_TITLE } from '../../../protocols/free-play.ts';
import { rolePlayAddress } from '../../../scenario/links/role-play-address.ts';
import { capitalised } from '../../../scenario/wording.ts';
import { isQuizComplete } from '../../../session/course/check-results.ts';
import { computeProgressWithoutLoading } from '../../../session/course/listed-progress.ts';
import { loadStoredResult } from '../../../session/course/results.ts';
import {
  experimentAddress,
  whatIfTableAddress,
} from '../../../session/free-play/preset-address.ts';
import { hasRolePlayLink } from '../../../session/role-play/offer.ts';
import { INTRODUCTION_STORY_ID, storyAddress } from '../../../session/routing/page-links.ts';
import { slugOf } from '../../../text/slug.ts';
import { listPracticeForProtocol } from '../course/practice/list-practice.ts';

/** Something to watch, read or do about a protocol. */
export interface StudyLink {
  readonly title: string;
  readonly href: string;
  readonly note?: string;
  readonly isDone?: boolean;
}

/** One of the five steps on a protocol's page. */
export interface StudyStep {
  readonly id: 'watch' | 'break' | 'read' | 'practise' | 'quiz';
  readonly links: readonly StudyLink[];
}

const listExperiments = ({
  experiments = [],
  id,
  lacksCases,
}: CatalogueProtocol): readonly StudyLink[] => [
  { title: FREE_PLAY_TITLE, href: storyAddress(id, FREE_PLAY) },
  ...(hasRolePlayLink(id)
    ? [{ title: 'Be a server', href: rolePlayAddress(id), note: 'Role play' }]
    : []),
  ...experiments.map((each) => ({ title: each.title, href: experimentAddress(id, each.id) })),
  ...(lacksCases
    ? []
    : [{ title: 'What if a server crashes?', href: whatIfTableAddress(id), note: 'Table' }]),
];

/**
 * Lists a protocol's exercises, challenges and labs. One of each kind comes first, so that a lab is not hidden in the
 * collapsed part of the list behind the exercises.
 */
const listPractice = (protocol: string): readonly StudyLink[] => {
  const kinds = listPracticeForProtocol(protocol);
  return [
    ...kinds.flatMap((each) => each.slice(0, 1)),
    ...kinds.flatMap((each) => each.slice(1)),
  ].map(({ href, kind, status, title }) => ({
    title,
    href,
    note: capitalised(kind),
    isDone: status === 'done',
  }));
};

/**
 * Returns the links to the chapter that covers a protocol, and to its unit's quiz. The quiz is offered only if the unit
 * has exercises on that protocol.
 */
const findInCourse = (protocol: string): Record<'read' | 'quiz', readonly StudyLink[]> => {
  const text = chapterTexts.find(({ id }) => id === chapterOf(protocol));
  const { chapter, title = '' } = (text && loadBuiltInCourse().units[text.number - 1]) ?? {};
  if (text === undefined || chapter === undefined) return { read: [], quiz: [] };
  const address = chapterAddress(text.id);
  const section = PROTOCOL_SECTIONS[protocol];
  const reading =
    section === undefined
      ? { title: `Chapter ${text.number}: ${title}`, href: address, note: 'Background' }
      : {
          title: section,
          href: `${address}?section=${slugOf(section)}`,
          note: `Chapter ${text.number}`,
        };
  const quiz = { title, href: `#/${CHECK_PREFIX}${chapter}`, note: `Unit ${text.number}` };
  const isAsked = exerciseKinds.some(
    (kind) => kind.chapter === chapter && kind.protocols.includes(protocol),
  );
  return {
    read: [{ ...reading, isDone: loadStoredResult(chapterItem(address).key) !== null }],
    quiz: isAsked ? [{ ...quiz, isDone: isQuizComplete(chapter) }] : [],
  };
};

/** Returns whether the student has finished a protocol's introduction, as the course counts it. */
export const hasFinishedIntroduction = async (protocol: string): Promise<boolean> => {
  const key = `${protocol}/${INTRODUCTION_STORY_ID}`;
  if (!(key in storyIndex)) return false;
  const { items } = await listCourse(parseCourse(`# Course: Introduction\n- ${key}`), {
    stories: storyIndex,
    challenges: [],
    labs: [],
  });
  return (await computeProgressWithoutLoading(items)).done > 0;
};

/** Lists the study steps that have at least one link for a protocol, with the student's stored progress. */
export const listStudySteps = (
  protocol: CatalogueProtocol,
  isWatched: boolean,
): readonly StudyStep[] => {
  const { quiz, read } = findInCourse(protocol.id);
  const watch = protocol.scenarios
    .filter(({ id }) => id === INTRODUCTION_STORY_ID)
    .map(({ id, title }) => ({ title, href: storyAddress(protocol.id, id), isDone: isWatched }));
  const steps: readonly StudyStep[] = [
    { id: 'watch', links: watch },
    { id: 'break', links: listExperiments(protocol) },
    { id: 'read', links: read },
    { id: 'practise', links: listPractice(protocol.id) },
    { id: 'quiz', links: quiz },
  ];
  return steps.filter(({ links }) => links.length > 0);
};
