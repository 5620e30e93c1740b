/* A student's first choices in a role play are stored with their work, and tick it once every decision is made. */

import * as v from 'valibot';
import { choicesKey } from '../../course/items/role-play.ts';
import { unmarkedItem } from '../../course/items/unmarked.ts';
import { isRolePlayLink, rolePlayAddress } from '../../scenario/links/role-play-address.ts';
import { readPosition } from '../../scenario/links/role-play-link.ts';
import type { RolePlay } from '../../sim/protocol/role-play.ts';
import { useCourseContext } from '../course/context.ts';
import { recordReading } from '../course/results.ts';
import { folderOf, readTable, writeRow } from '../course/storage.ts';

const choicesSchema = v.record(v.string(), v.nullable(v.string()));

/** The label of the first choice by each decision's title, or null where the page showed the answer. */
export type StoredChoices = v.InferOutput<typeof choicesSchema>;

/** Returns the first choices in a protocol's role play. */
export const loadChoices = (protocol: string): StoredChoices => {
  const key = choicesKey(protocol);
  const row = readTable('unfinished', key).get(key);
  return v.is(choicesSchema, row) ? row : {};
};

/** Lists the addresses under which a role play is ticked: the whole, and the parts in the course that is followed. */
const listItemAddresses = (protocol: string): readonly string[] => [
  rolePlayAddress(protocol),
  ...(useCourseContext.getState().course?.steps ?? [])
    .flatMap(({ slide }) => slide?.address ?? [])
    .filter((address) => isRolePlayLink(address) && address.split('/')[1] === protocol),
];

/** Stores a choice unless its decision has one, and ticks each item whose decisions are now all made. */
export const recordChoice = (protocol: string, rolePlay: RolePlay, choice: StoredChoices): void => {
  const choices = { ...choice, ...loadChoices(protocol) };
  writeRow('unfinished', choicesKey(protocol), choices);
  for (const address of listItemAddresses(protocol)) {
    const { key } = unmarkedItem('role-play', address, '');
    const { index, lastIndex = Number.POSITIVE_INFINITY } = readPosition(address, rolePlay);
    const isDone = rolePlay.decisions
      .slice(index, lastIndex + 1)
      .every(({ title }) => Object.hasOwn(choices, title));
    if (isDone && folderOf(key) === folderOf(choicesKey(protocol))) recordReading(key);
  }
};

/** Forgets the choices, but no tick. */
export const forgetChoices = (protocol: string): void =>
  writeRow('unfinished', choicesKey(protocol), null);
