import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import { describeServer } from '../explain/describe-server.ts';
import { FREE_PLAY_STAGE_SIZES, layOutRunAsPage } from '../testing/screens.ts';
import { stageViewModelOf } from '../use-stage.ts';
import { explainStoredCopy } from './chip-text.ts';
import { chipRowsOf } from './rows.ts';

const crashAfterWrite = async (id) => {
  const { session } = await openFreePlay(await loadProtocol(id));
  const operation = { kind: 'put', key: 'x', value: '1' };
  session.intervene({ kind: 'operation', client: 'c1', operation });
  const run = session.playback.theRun();
  run.advanceTo(run.nowMicros + 1_000_000);
  session.intervene({ kind: 'kill', node: 'n2' });
  const state = session.store.getState();
  const view = stageViewModelOf(state);
  return {
    view,
    row: chipRowsOf(view, layOutRunAsPage(state.run, view, FREE_PLAY_STAGE_SIZES[0]).layout).get(
      'n2',
    ),
  };
};

it('says that a crashed Raft server has forgotten its commit index', async () => {
  const { row, view } = await crashAfterWrite('raft');
  const { copy } = row.chips.findLast((chip) => chip.copy);
  expect(copy.state).toBe('held');
  for (const text of [
    row.note.text,
    explainStoredCopy(copy, false, row.hasForgottenCommits),
    describeServer(view, 'n2'),
  ])
    expect(text).toContain('commit index');
});

it('says no such thing of a store without a log', async () => {
  const { row, view } = await crashAfterWrite('abd');
  expect(row.hasForgottenCommits).toBe(false);
  expect(describeServer(view, 'n2')).not.toContain('commit index');
});
