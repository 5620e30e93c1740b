import primaryBackup from '../../examples/machines/primary-backup.ts?raw';

const SOURCES = import.meta.glob<string>('../../examples/machines/*.ts', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The code with which "Write your own" begins: a primary/backup machine that a single partition breaks. */
export const STARTER_MACHINE: string = primaryBackup;

/** Returns the code of a short machine, such as `paxos`, or undefined if there is none of that name. */
export const exampleMachineSource = (name: string): string | undefined =>
  SOURCES[`../../examples/machines/${name}.ts`];

/** Returns true if some code is exactly one of the short example machines, unedited. */
export const isUneditedExampleMachine = (source: string): boolean =>
  Object.values(SOURCES).includes(source);
