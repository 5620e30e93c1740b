import type { PlantedFault } from './fault.ts';

/** Bugs that would change a mark, a handout, a picture or an old link without any error. */
export const teachingFaults: readonly PlantedFault[] = [
  {
    name: 'a time that equals its limit fails',
    file: 'src/course/design/judge-design.ts',
    find: 'millis(worst) <= limitMillis',
    replace: 'millis(worst) < limitMillis',
    tests: ['src/course/design/judge-design.test.ts'],
  },
  {
    name: 'only one key of a ring is tried',
    file: 'src/narration/failures/trial-setup.ts',
    find: 'keys: listKeys(run),',
    replace: 'keys: listKeys(run).slice(0, 1),',
    tests: ['src/narration/failures/trial-setup.test.ts'],
  },
  {
    name: 'an old placed link with only a partition gets the new engine',
    file: 'src/scenario/engine-revision.ts',
    find: "'cut', 'partition',",
    replace: "'cut',",
    tests: ['src/scenario/engine-revision.test.ts'],
  },
  {
    name: 'MongoDB’s w leaves out the primary',
    file: 'src/scenario/real-system-settings.ts',
    find: "'majority' ? value : count + 1",
    replace: "'majority' ? value : count",
    tests: ['src/session/setup/product-settings.test.ts'],
  },
  {
    name: 'a handout has the questions after an item’s end',
    file: 'src/session/lecture/printed-steps.ts',
    find: ' || stop.atMicros > toMicros',
    replace: '',
    tests: ['src/session/lecture/final-item-view.test.ts'],
  },
  {
    name: 'votes survive going back and acting',
    file: 'src/stage/votes/vote-log.ts',
    find: '    known.snapshots = known.snapshots.filter(({ event }) => event < kept);\n',
    replace: '',
    tests: ['src/stage/votes/vote-log.test.ts'],
  },
].map((fault) => ({ ...fault, name: `teaching: ${fault.name}` }));
