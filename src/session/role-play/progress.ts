/*
 * Stores a student's first choices in a role play with their work, and marks the role play as done once every decision
 * is made.
 */

import * as v from 'valibot';
import { choicesKey } from '../../course/items/role-play.ts';
import { unmarkedItem } from '../../course/items/unmarked.ts';
import { isRolePlayLink, rolePlayAddress } from '../../scenario/links/role-play-address.ts';
import { readPosition } from '../../scenario/links/role-play-link.ts';
import type { RolePlay } from '../../sim/protocol/role-play.ts';
import { useCourseContext } from '../course/context.ts';
import { recordItemAsRead } from '../course/results.ts';
import { readWorkTable, workFolderOf, writeWorkRow } from '../course/storage.ts';

const choicesSchema = v.record(v.string(), v.nullable(v.string()));

/** Maps each decision's title to the label of the student's first choice, or to null if the page showed the answer. */
export type StoredRolePlayChoices = v.InferOutput<typeof choicesSchema>;

/** Returns the first choices in a protocol's role play. */
export const loadRolePlayChoices = (protocol: string): StoredRolePlayChoices => {
  const key = choicesKey(protocol);
  const row = readWorkTable('unfinished', key).get(key);
  return v.is(choicesSchema, row) ? row : {};
};

/**
 * Lists the addresses of the items that a protocol's role play can complete: the whole role play, and any parts of it
 * in the current course or lesson.
 */
const listItemAddresses = (protocol: string): readonly string[] => {
  const { course, lesson } = useCourseContext.getState();
  const listed = [...(course?.steps ?? []), ...(lesson?.steps ?? [])]
    .flatMap(({ slide }) => slide?.address ?? [])
    .filter((each) => isRolePlayLink(each) && each.split('/')[1]?.toLowerCase() === protocol);
  return [rolePlayAddress(protocol), ...listed];
};

/** Marks as done each role play item whose decisions have all been made. */
export const markRolePlayItemsDone = (protocol: string, rolePlay: RolePlay): void => {
  const choices = loadRolePlayChoices(protocol);
  for (const address of listItemAddresses(protocol)) {
    const { key } = unmarkedItem('role-play', address, '');
    const { index, lastIndex = Number.POSITIVE_INFINITY } = readPosition(address, rolePlay);
    const isDone = rolePlay.decisions
      .slice(index, lastIndex + 1)
      .every(({ title }) => Object.hasOwn(choices, title));
    if (isDone && workFolderOf(key) === workFolderOf(choicesKey(protocol))) recordItemAsRead(key);
  }
};

/** Stores a choice, unless its decision already has a first choice. */
export const recordFirstChoice = (
  protocol: string,
  rolePlay: RolePlay,
  choice: StoredRolePlayChoices,
): void => {
  writeWorkRow('unfinished', choicesKey(protocol), { ...choice, ...loadRolePlayChoices(protocol) });
  markRolePlayItemsDone(protocol, rolePlay);
};

/** Forgets the choices. Items that were marked as done stay so. */
export const forgetChoices = (protocol: string): void =>
  writeWorkRow('unfinished', choicesKey(protocol), null);
