import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { isBuiltIn } from '../../protocols/index.ts';
import { SHORT_MACHINES } from '../../protocols/short-machines.ts';
import { exampleMachineSource, isUneditedExampleMachine } from './short-machine-sources.ts';

it('lists every short machine, beside a built-in protocol that exists', () => {
  expect(SHORT_MACHINES.map(({ name }) => `${name}.ts`).sort()).toEqual(
    readdirSync('src/examples/machines').sort(),
  );
  expect(SHORT_MACHINES.filter(({ builtInId }) => builtInId && !isBuiltIn(builtInId))).toEqual([]);
});

it('recognises a short machine until it is edited', () => {
  expect(isUneditedExampleMachine(exampleMachineSource('paxos'))).toBe(true);
  expect(isUneditedExampleMachine(`${exampleMachineSource('paxos')} `)).toBe(false);
  expect(exampleMachineSource('constructor')).toBeUndefined();
});
