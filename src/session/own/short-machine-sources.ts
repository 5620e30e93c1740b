import primaryBackup from '../../examples/machines/primary-backup.ts?raw';

const SOURCES = import.meta.glob<string>('../../examples/machines/*.ts', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The machine that Write your own begins with. One partition breaks it. */
export const STARTER: string = primaryBackup;

/** Returns the code of a short machine, such as `paxos`, or undefined if there is none of that name. */
export const shortMachineSource = (name: string): string | undefined =>
  SOURCES[`../../examples/machines/${name}.ts`];

/** Whether some code is a short machine that nobody has edited. */
export const isShortMachine = (source: string): boolean => Object.values(SOURCES).includes(source);
