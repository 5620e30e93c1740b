import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { sendDefaultWrite } from '../../session/actions/instant-requests.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import { requestRowsOf, serverChipStateOf } from '../../session/view/request-rows.ts';
import { seconds } from '../../sim/data/time.ts';
import { headlineOf } from '../endings/headline.ts';
import { requestResultsOf } from '../endings/result-history.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { episodeOfLastActionAt } from '../stops/narrator.ts';
import { explainUncommittedEntry } from '../text/why-uncommitted.ts';

/** Slows some disks and writes. Returns the captions of Next and of Play's steps. */
const write = async (id, nodes, { micros = seconds(2), faults = [], parameters = {} } = {}) => {
  const protocol = await loadProtocol(id);
  const { follow, run, session } = await openFreePlay(protocol, undefined, {
    parameters: { ...freePlayOf(protocol).scenario.parameters, ...parameters },
  });
  const settings = { latencyMicros: [micros, micros] };
  session.interveneAll([...nodes.map((node) => ({ kind: 'setDisk', node, settings })), ...faults]);
  follow();
  sendDefaultWrite(undefined, session);
  const { play, stops } = episodeOfLastActionAt(run());
  const captions = stops.map(headlineOf);
  return { captions, ending: captions.at(-1), play, run: run(), stops };
};

it('says that a participant is writing its vote, and blames its disk for the abort', async () => {
  const { captions, ending } = await write('two-phase-commit', ['n4']);
  expect(captions[2]).toMatch(
    /^n2 and n3 vote Yes on c1#1\. n4 is writing to disk, so its reply \(YES\) must wait until 3\.\d+ s\.$/,
  );
  expect(ending).toContain('“Vote timeout” is 150 ms, but a disk write on n4 can take 2 s.');
});

it('replaces a step that no server has finished', async () => {
  const { captions } = await write('two-phase-commit', ['n2', 'n3', 'n4']);
  expect(captions[2]).toMatch(/^n2, n3 and n4 are writing to disk, so their replies \(YES\)/);
});

it('does not blame a slow disk if a crash alone prevents the commit', async () => {
  const faults = [{ kind: 'kill', node: 'n2' }];
  const { ending } = await write('two-phase-commit', ['n4'], { faults });
  expect(ending).toContain('no vote from n2 and n4');
  expect(ending).not.toContain('disk write');
});

it('does not blame a slow disk that no quorum needs', async () => {
  const { ending } = await write('raft', ['n5']);
  expect(ending).not.toContain('disk write');
});

it('names the timeout that deposes a leader with a slow disk', async () => {
  const { ending } = await write('zab', ['n5']);
  expect(ending).toMatch(
    /Meanwhile, (n\d suspected another server|a timeout expired at n\d): “Sync limit” is 300 ms, but a disk write on n5 can take 2 s/,
  );
});

it('lists a Raft leader among the holders only once its own write is done', async () => {
  const { captions, run, stops } = await write('raft', ['n3']);
  const index = stops.findIndex(({ phase }) => phase?.id === 'commit');
  expect(captions[index]).toContain('knows that n1, n2 and n4 store it');
  const { phases } = await loadNarrator(run.protocol);
  const holders = (): unknown =>
    [...requestResultsOf(run, phases).values()][0].fate.result.holders.running;
  run.seekTo(stops[1].atMicros);
  expect(holders()).toEqual([]);
  run.seekTo(stops[index].atMicros);
  expect(holders()).toEqual(['n1', 'n2', 'n4', 'n5']);
  run.seekTo(stops.at(-1).atMicros);
  expect(holders()).toHaveLength(5);
});

it('does not call an acknowledgement immediate if it waited for the disk', async () => {
  const { captions, ending } = await write('primary-backup', ['n1'], {
    micros: 50_000,
    parameters: { acknowledge: 'none' },
  });
  expect(captions[1]).toContain('acknowledges it once it is on disk');
  expect(ending).toMatch(/The reply took \d+ ms, because a disk write on n1 can take 50 ms\.$/);
});

it('lets Play tell a step only when its disk has it', async () => {
  const { play, stops } = await write('primary-backup', ['n2', 'n3']);
  const store = play.steps.find(({ stop }) => stop.phase.id === 'store');
  expect(store.stop.atMicros).toBeGreaterThan(stops[0].atMicros + seconds(2));
});

it('explains an uncommitted entry without the copies that are being written', async () => {
  const { run, stops } = await write('raft', ['n2', 'n4', 'n5']);
  run.seekTo(stops[0].atMicros + seconds(1));
  expect(explainUncommittedEntry(run, 'n3', 2).answer).toMatch(/entry is on n1 and n3[.;,]/);
});

it('marks no server in a request’s row while it is writing the request', async () => {
  const { run, stops } = await write('two-phase-commit', ['n3', 'n4']);
  run.seekTo(stops[2].atMicros);
  const [row] = requestRowsOf(run);
  const marks = ['n2', 'n3', 'n4'].map((id) => serverChipStateOf(run, row, id));
  expect(marks).toEqual(['held', null, null]);
});
