import { loadProtocol, protocols } from '../../protocols/index.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';
import { CourseError } from '../course.ts';
import type { Item } from './item.ts';

/** Returns an item without questions. */
export const unmarkedItem = (
  kind: Item['kind'],
  address: string,
  title: string,
  topic = '',
): Item => ({
  kind,
  key:
    kind === 'lesson' || /^#\/chapter\/[a-z]/.test(address)
      ? address.slice(2)
      : `${kind}/${hashOf(address).slice(0, 8)}`,
  address,
  title,
  topic,
  questions: [],
});

/** Loads a link to a comparison. */
export const loadComparisonItem = async (link: string, title: string): Promise<Item> => {
  const [
    { replicationTour, sceneOf },
    { readComparison, TOUR_ADDRESS },
    { normaliseComparison, validateComparison },
    { storyList },
  ] = await Promise.all([
    import('../../compare/table/replication.ts'),
    import('../../compare/table/address.ts'),
    import('../../compare/runs/run-start.ts'),
    import('../../compare/runs/story.ts'),
  ]);
  const read = readComparison(link);
  if (typeof read === 'string') throw new CourseError(read);
  const spec = await normaliseComparison(read.order, loadProtocol);
  const problem = await validateComparison(spec, loadProtocol);
  if (problem !== null) throw new CourseError(problem);
  const story = storyList().find(({ id }) => id === spec.story);
  const names = spec.contenders.map(
    ({ protocol }) => protocols.find(({ id }) => id === protocol)?.title,
  );
  const item = unmarkedItem(
    'comparison',
    link,
    title ||
      (link === TOUR_ADDRESS ? replicationTour : (sceneOf(spec) ?? story))?.title ||
      'Comparison',
    [...new Set(names)].join(', '),
  );
  return { ...item, protocols: spec.contenders.map(({ protocol }) => protocol) };
};

/** Loads a link to a sweep. */
export const loadSweepItem = async (link: string, title: string): Promise<Item> => {
  const { readSweepHash } = await import('../../compare/sweeps/sweep-address.ts');
  const read = await readSweepHash(link);
  if (typeof read === 'string') throw new CourseError(read);
  return unmarkedItem('sweep', link, title || read.sweep.title);
};

/** Loads a link to a role play. Returns null if it is to be read as a story's. */
export const loadRolePlayItem = async (link: string, title: string): Promise<Item | null> => {
  const { readRolePlayLink } = await import('../../scenario/links/role-play-link.ts');
  const read = await readRolePlayLink(link, loadProtocol);
  if (typeof read === 'string') throw new CourseError(read);
  if (read === null) return null;
  const { index, lastIndex, notices, protocol } = read;
  if (notices[0]) throw new CourseError(notices[0]);
  const name = `Be a server: ${read.title}${lastIndex === index ? `, decision ${index + 1}` : ''}`;
  return {
    ...unmarkedItem('role-play', link, title || name, protocol.title),
    protocols: [protocol.id],
  };
};
