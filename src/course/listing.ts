import { lazy } from '../kit/protocol/lazy.ts';
import type { LabEntry } from '../labs/catalogue.ts';
import type { StoryIndex } from '../protocols/catalogue-entry.ts';
import { protocols } from '../protocols/index.ts';
import { storyName } from '../sim/scenario/origin.ts';
import type { ChallengeIndex } from './challenges/entries.ts';
import { type Course, type ItemBlock, itemBlocksOf } from './course.ts';
import { loadExerciseItem } from './items/exercise.ts';
import { type Item, type ItemSummary, labTopic, summariseItem } from './items/item.ts';
import { unmarkedItem } from './items/unmarked.ts';
import { challengeKey, labKey } from './work.ts';

/** An item in a course's list. Its protocol is loaded only when it is needed for marking. */
export interface ListedItem extends ItemSummary {
  readonly load: () => Promise<Item>;
}

/** A course with a summary of each item, in the order of `itemBlocksOf`. */
export interface ListedCourse extends Course {
  readonly items: readonly ListedItem[];
}

/** The titles of the built-in stories, challenges and labs, which are much smaller than their texts. */
export interface LibraryIndex {
  readonly stories: StoryIndex;
  readonly challenges: ChallengeIndex;
  readonly labs: readonly Pick<LabEntry, 'id' | 'title' | 'writes'>[];
}

/** Lists an item that has been loaded. */
export const listLoadedItem = (item: Item): ListedItem => ({
  ...summariseItem(item),
  load: async () => item,
});

const protocolTitle = (id: string): string => protocols.find((each) => each.id === id)?.title ?? id;

/** Summarises an item without loading a protocol, or returns null if that is impossible. */
const summariseLink = (
  { link, title }: ItemBlock,
  { stories, challenges, labs }: LibraryIndex,
): ItemSummary | null => {
  const key = link.slice(2);
  const [route = '', id = '', comparedProtocols = ''] = key.replace(/\?.*/, '').split('/');
  const lab = labs.find((each) => route === 'labs' && each.id === id);
  if (lab !== undefined)
    return {
      kind: 'lab',
      key: labKey(lab),
      address: link,
      title: title || lab.title,
      topic: labTopic(lab.writes),
      questionCount: 1,
      storyName: null,
    };
  if (route === 'exercise') return summariseItem(loadExerciseItem(link, title));
  if (route === 'compare' && title !== '') {
    const names = comparedProtocols
      .split(',')
      .map((each) => protocolTitle(each.replace(/:.*/, '')));
    return summariseItem(unmarkedItem('comparison', link, title, [...new Set(names)].join(', ')));
  }
  const challenge = challenges.find((each) => route === 'challenge' && each.id === id);
  if (challenge !== undefined)
    return {
      kind: 'challenge',
      key: challengeKey(id),
      address: link,
      title: title || challenge.title,
      topic: protocolTitle(challenge.protocol),
      questionCount: 1,
      storyName: null,
    };
  const story = stories[key];
  if (story === undefined) return null;
  return {
    kind: 'story',
    key,
    address: link,
    title: title || story.title,
    topic: protocolTitle(route),
    questionCount: story.questionCount,
    storyName: storyName({ protocol: route, story: id }),
  };
};

/** Lists a course that is known to be valid, such as the built-in one. `loadCourse` validates any other. */
export const listCourse = async (course: Course, index: LibraryIndex): Promise<ListedCourse> => {
  const items = itemBlocksOf(course).map(async (block): Promise<ListedItem> => {
    const load = lazy(async () => (await import('./load-course.ts')).loadItem(block));
    return { ...(summariseLink(block, index) ?? summariseItem(await load())), load };
  });
  return { ...course, items: await Promise.all(items) };
};
