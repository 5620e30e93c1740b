import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { readRolePlayLink } from '../../scenario/links/role-play-link.ts';
import { loadRolePlayer } from './open.ts';

it.each([
  ['raft', 'Conflicting entries', 'Take x=4 and x=5', 0],
  ['raft', 'Conflicting entries', 'Keep x=3 and y=3', 1],
  ['dynamo', 'A read gets two versions', 'Return only x=lime', 0],
  ['dynamo', 'A read gets two versions', 'Return both values', 1],
  ['snapshot', 'The first marker', 'Mark only n3’s channel', 0],
  ['snapshot', 'The first marker', 'Mark both channels', 1],
  ['two-phase-commit', 'A participant restarts', 'Ask the others', 1],
])('keeps the choice that 1.8.0 stored in %s for “%s”: %s', async (id, title, label, option) => {
  const linked = await readRolePlayLink(`#/${id}/be-a-server`, loadProtocol);
  const { decisions } = linked.rolePlay;
  const index = decisions.findIndex((each) => each.title === title);
  const { store } = await loadRolePlayer(linked, { [title]: label });
  expect(store.getState().firstChoices[index].option).toBe(decisions[index].options[option]);
});
