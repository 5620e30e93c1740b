import { existsSync, readFileSync } from 'node:fs';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { isSoak } from '../../../sim/testing/soak.ts';
import { protocols } from '../../index.ts';

/** Whether a protocol is under test: all are, unless QUORATE_PROTOCOLS lists some, as in `raft,paxos`. */
export const isSelected = ({ id }: { readonly id: string }): boolean =>
  process.env['QUORATE_PROTOCOLS']?.split(',').includes(id) ?? true;

/** Whether a protocol is in the library, which the template is not. */
export const isRegistered = ({ id }: Protocol): boolean =>
  protocols.some((entry) => entry.id === id);

/** Whether a protocol has pseudocode. One that has just been copied from the template has none, and needs no witnesses yet. */
export const isFinished = ({ algorithm }: Protocol): boolean => algorithm !== undefined;

/** Returns the address of a protocol's generated file. */
export const generatedFileOf = (protocol: Protocol, name: string): URL => {
  const path = isRegistered(protocol)
    ? `../../${protocol.id}/`
    : '../../../tools/protocol-template/';
  return new URL(`${path}generated/${name}`, import.meta.url);
};

/** The menus do not offer these, but released links compare them. */
const COMPARED_BY_LINK = ['byzantine-generals', 'two-generals'];

/** Whether a protocol takes part in comparisons. */
export const isCompared = (protocol: Protocol): boolean => {
  const file = generatedFileOf(protocol, 'catalogue.json');
  return (
    COMPARED_BY_LINK.includes(protocol.id) ||
    (existsSync(file) && 'isComparable' in JSON.parse(readFileSync(file, 'utf8')))
  );
};

/** The stories for tests that replay each one. Those with 100 nodes or more are left to `soak`. */
export const storiesUnderTest = ({ scenarios }: Protocol): Protocol['scenarios'] =>
  scenarios.filter(({ scenario }) => isSoak || scenario.nodes < 100);
