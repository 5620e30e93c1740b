import { expect, it } from 'vitest';
import { copiesInFlight, storedCopiesAt } from '../../narration/cluster.ts';
import {
  isLookaheadPending,
  listRunStops,
  loadedExperiments,
  narratedOutcomesOf,
} from '../../narration/index.ts';
import { headlineOf, shortenHistory } from '../../narration/results.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { tickClock } from '../../runtime/testing/test-clock.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import { sendOperation, toggleCrash } from '../actions/commands.ts';
import { sendDefaultWrite } from '../actions/instant-requests.ts';
import { routeRequest } from '../actions/request-routing.ts';
import {
  performExperimentTurn,
  setBackgroundTraffic,
  startExperiment,
} from '../free-play/actions.ts';
import { createCaptionNoveltyCheck } from '../testing/check-news.ts';
import { FRAME_MILLIS, playFrame, sendTyped } from '../testing/hasty-walk.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { describeScreen, playUntilCaptionSettles } from '../testing/split-transcript.ts';
import { createRandomPicker } from '../testing/walks.ts';
import { historyEntriesOf, omitsOlderRows } from '../view/request-rows.ts';
import { furthestReachedMicrosOf, pauseAt } from './step-through.ts';

const open = async (id) => openFreePlay(await loadProtocol(id), undefined, {}, 1_000_000);

/** Plays to the ending and until it has been told, and returns the captions. */
const watch = (play, onFrame = () => {}) => {
  const captions = new Set();
  play.session.play();
  for (let left = 60; left > 0; left -= Number(play.stop().type === 'ending')) {
    expect(play.session.store.getState().mode).toBe('playing');
    captions.add(play.session.store.getState().playCaption);
    onFrame();
    playFrame(play);
  }
  return [...captions];
};

it('tells a write’s steps only the first time', async () => {
  const play = await open('raft');
  sendTyped(play, 'tea');
  expect(watch(play)).toEqual([
    expect.stringMatching(/^c\d asks n3 to write x=tea\.$/),
    expect.stringMatching(/^The leader n3 appends x=tea/),
    'n1, n2, n4 and n5 store x=tea and reply.',
    expect.stringMatching(/^n3 commits x=tea, now that.* 3 of 5 are enough/),
    'Your write x=tea is committed, and all 5 servers have applied it. n3 replied to c1 without waiting for n4 and n5.',
  ]);
  sendTyped(play, 'milk');
  expect(watch(play)).toHaveLength(2);
});

it.each(['raft', 'paxos', 'dynamo', 'cops', 'two-phase-commit'])(
  'leaves time to catch each message with the user’s value in %s',
  async (id) => {
    const play = await open(id);
    sendDefaultWrite(undefined, play.session);
    const frames = new Map();
    watch(play, () => {
      for (const flight of play.run().world.messages())
        if (flight.from !== flight.to && copiesInFlight(play.run(), flight).length > 0)
          frames.set(messageIdOf(flight), (frames.get(messageIdOf(flight)) ?? 0) + 1);
    });
    expect(frames.size).toBeGreaterThan(1);
    expect(Math.min(...frames.values())).toBeGreaterThanOrEqual(700 / FRAME_MILLIS);
  },
);

it('plays on through an anomaly that the protocol allows', async () => {
  const play = await open('swim');
  play.session.intervene({ kind: 'partition', groups: [['n1']] });
  watch(play);
  expect(play.run().broken).not.toEqual([]);
});

it('tells the loss of a quorum in the action, the ending and the history', async () => {
  const play = await open('paxos');
  const [, , captions] = ['n1', 'n2', 'n3'].map((node) => {
    play.session.intervene({ kind: 'kill', node });
    return watch(play);
  });
  expect(captions[0]).toBe('n3 crashes, and the cluster cannot choose a value.');
  expect(headlineOf(play.stop())).toMatch(/^With 2 of 5 servers, the cluster cannot choose/);
  expect(historyEntriesOf(play.run()).at(-1).detail).toBe('the cluster cannot choose a value');
});

it.each(['raft', 'zab', 'viewstamped-replication', 'pbft'])(
  'gives the search for a new leader at most one stop in %s',
  async (id) => {
    const { follow, run, session } = await open(id);
    const node = run().world.nodeIds.find(
      (each) => run().protocol.describeNode(run().world.node(each).state).leads,
    );
    session.intervene({ kind: 'kill', node });
    sendDefaultWrite(undefined, session);
    follow();
    expect(run().operations.at(-1).outcome).toBe('ok');
    const stops = listRunStops(run()).filter(
      ({ claim, retry }) => retry || claim?.kind === 'waiting',
    );
    expect(stops.length).toBeLessThanOrEqual(1);
  },
);

it('folds like results, and steps through a row without losing the later run', async () => {
  const play = await open('raft');
  const { follow, next, run, session, settle } = play;
  for (const value of ['1', '3', '3', '2']) {
    sendTyped(play, value);
    follow();
  }
  session.intervene({ kind: 'kill', node: 'n3' });
  follow();
  const [entries, { script }] = [historyEntriesOf(run()), run().scenario];
  expect(entries).toMatchObject([
    { text: '4 writes committed; x is now 2' },
    { title: 'n3 crashed', detail: 'the leader' },
    { type: 'election', detail: 'term 2', beganAtMicros: script.at(-1).atMicros },
  ]);
  pauseAt(session, entries[0].entries[2].beganAtMicros);
  settle();
  expect(next()).toContain('appends x=3 at index 4');
  pauseAt(session, furthestReachedMicrosOf(run()));
  settle();
  expect([historyEntriesOf(run()), run().scenario.script]).toEqual([entries, script]);
});

it('keeps a blocked transaction in view behind those that it blocks', async () => {
  const { follow, next, run, session } = await open('two-phase-commit');
  sendDefaultWrite(undefined, session);
  next();
  next();
  session.intervene({ kind: 'kill', node: 'n1' });
  for (let count = 0; count < 6; count++) {
    follow();
    sendDefaultWrite(undefined, session);
  }
  const [first] = shortenHistory(historyEntriesOf(run()), 2);
  expect(first.row.request.id).toBe(run().operations[0].id);
});

it('tells many requests of one instant in one sentence', async () => {
  const { session, stop } = await open('raft');
  for (let count = 0; count < 5; count++) sendDefaultWrite(undefined, session);
  expect(stop().text).toMatch(/^c\d[^.]* 5 requests, the last to write x=5\.$/);
});

it('does not end a caption inside a typed value', async () => {
  const play = await open('raft');
  sendTyped(play, 'Dr. No');
  expect(watch(play)).toEqual(Array(5).fill(expect.stringContaining('x=Dr. No')));
});

it('rests on a finished write after Undo, while its steps are still being found', async () => {
  const play = await open('raft');
  const { session } = play;
  sendDefaultWrite(undefined, session);
  play.follow();
  tickClock(1);
  session.animate();
  session.onFrame(() => {});
  session.play();
  toggleCrash(session);
  for (let frames = 0; frames < 10; frames++) session.frame(FRAME_MILLIS);
  session.undo();
  const captions = new Set();
  for (let frames = 0; frames < 60; frames++) {
    session.frame(FRAME_MILLIS);
    captions.add(session.store.getState().playCaption);
  }
  expect([...captions].join(' ')).not.toMatch(/asks|appends|store x/);
  expect([...captions].at(-1)).toMatch(/^Your write x=1 is committed/);
});

it('keeps a conflict in the caption of a pause, until the run moves', async () => {
  const play = await open('raft');
  const { session } = play;
  session.intervene({ kind: 'partition', groups: [['n3', 'c1']] });
  play.follow();
  sendDefaultWrite({ client: null, server: 'n1' }, session);
  play.follow();
  session.play();
  sendDefaultWrite({ client: null, server: 'n3' }, session);
  const caption = () => session.store.getState().playCaption;
  for (let frames = 0; frames < 600 && !/diverged/.test(caption()); frames++) playFrame(play);
  const told = caption();
  expect(told).toContain('diverged and conflict');
  session.pressPause();
  expect(session.store.getState().aside).toBe(told);
  session.play();
  expect(session.store.getState()).toMatchObject({ aside: null, playCaption: told });
});

it('tells that two writes are concurrent before it tells that one is discarded', async () => {
  const play = await open('multi-master');
  play.session.intervene({ kind: 'partition', groups: [['n1', 'c1']] });
  for (const [id, value] of Object.entries({ 1: 'tea', 2: 'milk' })) {
    play.follow();
    const operation = { kind: 'put', key: 'x', value };
    play.session.intervene({ kind: 'operation', client: `c${id}`, to: `n${id}`, operation });
  }
  play.follow();
  play.session.intervene({ kind: 'heal' });
  expect(watch(play).slice(1, 3)).toEqual(
    [/are concurrent/, /discarded/].map((words) => expect.stringMatching(words)),
  );
});

it('says that a request is queued', async () => {
  const play = await open('raft');
  play.session.play();
  for (const value of ['1', '2', '3']) {
    playFrame(play);
    sendTyped(play, value);
  }
  expect(play.session.store.getState().playCaption).toMatch(/^c\d queues a request.* x=3\.$/);
});

it('moves on during a slow forecast, and then tells the ending that it has passed', async () => {
  const { run, session } = await open('raft');
  tickClock(1);
  session.animate();
  session.onFrame(() => {});
  session.play();
  session.intervene({ kind: 'kill', node: 'n1' });
  let lookaheadFrames = 0;
  for (let frames = 0; frames < 20 || isLookaheadPending(run()); frames++) {
    const before = session.shownMicros();
    session.frame(FRAME_MILLIS);
    expect(session.shownMicros()).toBeGreaterThan(before);
    lookaheadFrames += Number(isLookaheadPending(run()));
  }
  expect(lookaheadFrames).toBeGreaterThan(2);
  expect(session.store.getState().playCaption).toMatch(/^n3 leads term 1/);
});

it.each([1, 4, 16])(
  'tells that a leader steps down before its write is discarded, during a forecast that is %i times slower',
  async (millis) => {
    const play = await open('raft');
    const { session } = play;
    session.intervene({ kind: 'partition', groups: [['n3', 'n5', 'c1']] });
    for (const server of ['n3', 'n1']) {
      play.follow();
      sendDefaultWrite({ client: null, server }, session);
    }
    play.follow();
    tickClock(millis);
    session.animate();
    session.onFrame(() => {});
    session.play();
    session.intervene({ kind: 'heal' });
    const captions = new Set();
    for (let frames = 0; frames < 600; frames++) {
      session.frame(FRAME_MILLIS);
      captions.add(session.store.getState().playCaption);
    }
    expect([...captions].slice(0, 2).join(' ')).toMatch(/^The network heals\. n3 .* steps down/);
    expect([...captions].at(-1)).toMatch(/x=1 .*discarded/);
  },
);

it('misses no step of an election that starts during a slow forecast', async () => {
  const { session } = await open('raft');
  tickClock(1);
  session.animate();
  session.onFrame(() => {});
  session.play();
  session.intervene({ kind: 'fireTimer', node: 'n1', timer: 'electionTimeout' });
  const captions = new Set();
  for (let frames = 0; frames < 200; frames++) {
    session.frame(FRAME_MILLIS);
    captions.add(session.store.getState().playCaption);
  }
  expect([...captions].join(' ')).toMatch(/n1 times out.* vote for n1.* n1 wins/);
});

it('does not call a transaction stored because an earlier one had one of its writes', async () => {
  const play = await open('two-phase-commit');
  sendTyped(play, 'b=tea, d=milk');
  play.follow();
  sendTyped(play, 'b=cocoa, d=milk');
  expect(historyEntriesOf(play.run()).at(-1).row.label).toBe('In progress');
});

const playFor = (play, seconds) => {
  play.session.play();
  for (let millis = 0; millis < seconds * 1_000; millis += FRAME_MILLIS) playFrame(play);
  return play.session.store.getState().playCaption;
};

const send = ({ run, session }, operation, server = null) =>
  sendOperation(run(), { key: 'x', ...operation }, { client: null, server }, 'stage', session);

it.each(['dynamo', 'chain-reaction'])(
  'tells that only crashed servers hold a write in %s',
  async (id) => {
    const play = await open(id);
    sendTyped(play, 'tea');
    watch(play);
    for (const node of historyEntriesOf(play.run())[0].row.result.holders.running)
      play.session.intervene({ kind: 'kill', node });
    expect(watch(play).at(-1)).toMatch(
      /No running server has a copy|only at servers that are down/,
    );
  },
);

/** Returns a function that plays for some seconds, checks the news, and returns the new captions. */
const listen = (play) => {
  const checkNews = createCaptionNoveltyCheck();
  let shown = null;
  play.session.play();
  return (seconds) => {
    const captions = [];
    for (let millis = 0; millis < seconds * 1_000; millis += FRAME_MILLIS) {
      playFrame(play);
      const caption = play.session.store.getState().playCaption;
      checkNews(play.run(), caption);
      if (caption !== shown) captions.push(caption);
      shown = caption;
    }
    return captions;
  };
};

const openInMode = async (id, mode) => {
  const protocol = await loadProtocol(id);
  const parameters = { ...freePlayOf(protocol).scenario.parameters, ...mode };
  return openFreePlay(protocol, undefined, { parameters }, 1_000_000);
};

const matching = (captions, pattern) => captions.filter((each) => pattern.test(each));

it.each(
  [
    ['dynamo', {}],
    ['multi-master', { conflicts: 'keep-both' }],
    ['crdt', { registerType: 'mv' }],
  ].flatMap(([id, mode]) => [false, true].map((keepsWriting) => [id, keepsWriting, mode])),
)(
  'tells a conflict and then siblings as they arise in %s (Keep writing: %s)',
  async (id, keepsWriting, mode) => {
    const play = await openInMode(id, mode);
    if (keepsWriting) setBackgroundTraffic(play.session, true);
    const hear = listen(play);
    play.session.intervene({ kind: 'partition', groups: [['n1', 'c1']] });
    send(play, { kind: 'put', value: 'tea' }, 'n1');
    const apart = hear(10);
    send(play, { kind: 'put', value: 'milk' }, 'n2');
    const captions = [...apart, ...hear(15)];
    // An ending that comes at once tells the conflict itself.
    const told = matching(captions, /^The replicas have diverged.* of x/);
    expect(told.length > 0 ? told : matching(captions, /x is tea at n1, but milk/)).toHaveLength(1);
    play.session.intervene({ kind: 'heal' });
    const healed = hear(60);
    expect(matching(healed, /^n\d.*x=tea.* as siblings/)).not.toEqual([]);
    if (keepsWriting) return;
    expect(matching(healed.slice(0, -1), /siblings|^Earlier/)).toHaveLength(1);
    expect(healed.at(-1)).toMatch(/x=tea and .*x=milk both remain as siblings/);
  },
);

it.each(['crdt', 'gossip'])(
  'rests on how far an acknowledged write has spread in %s',
  async (id) => {
    const play = await open(id);
    sendDefaultWrite(undefined, play.session);
    const captions = watch(play);
    expect(captions.at(-1)).toMatch(/reached all its replicas|at all 25/);
  },
);

it.each([
  ['multi-master', {}],
  ['crdt', {}],
  ['dynamo', { versions: 'lww' }],
])('rests on a discarded write in %s', async (id, mode) => {
  const play = await openInMode(id, mode);
  send(play, { kind: 'put', value: 'tea' }, 'n1');
  send(play, { kind: 'put', value: 'milk' }, 'n2');
  const captions = listen(play)(25);
  expect(captions.pop()).toMatch(/was acknowledged, but is discarded/);
  expect(matching(captions, /discard/).length).toBeLessThanOrEqual(1);
});

it.each(['leader-election', 'primary-backup'])(
  'tells a split brain as it arises, and rests on it in %s',
  async (id) => {
    const play = await open(id);
    const { protocol, world } = play.run();
    const leaders = () =>
      world.nodeIds.filter(
        (each) => isServerId(each) && protocol.describeNode(world.node(each).state).leads,
      );
    const hear = listen(play);
    play.session.intervene({ kind: 'partition', groups: [[...leaders(), 'c1']] });
    // The ending waits for this request.
    if (id === 'primary-backup') send(play, { kind: 'put', value: 'milk' }, 'n1');
    for (let left = 300; left > 0 && leaders().length < 2; left--) hear(0.1);
    expect(matching(hear(9), /split brain/i)).not.toEqual([]);
    expect(playUntilCaptionSettles(play).at(-1)).toMatch(/split brain/i);
  },
);

it('says that two liars are more than PBFT tolerates', async () => {
  const play = await open('pbft');
  for (const node of ['n2', 'n3'])
    play.session.intervene({
      kind: 'betray',
      node,
      behaviour: 'silent',
    });
  expect(playFor(play, 6)).toMatch(/^n2 and n3 are Byzantine, which exceeds f = 1/);
  sendTyped(play, 'tea');
  expect(playUntilCaptionSettles(play).at(-1)).toContain('exceeds f = 1');
});

it('warns that the vote of a server that has crashed can still elect a leader', async () => {
  const play = await open('raft');
  play.session.interveneAll(['n3', 'n1'].map((node) => ({ kind: 'kill', node })));
  play.follow();
  const win = narratedOutcomesOf(play.run()).findLast(({ kind }) => kind === 'elected');
  play.session.seekTo(win.atMicros - 1_000);
  play.settle();
  play.session.intervene({ kind: 'kill', node: win.node === 'n2' ? 'n4' : 'n2' });
  const captions = playUntilCaptionSettles(play);
  expect(captions[0]).toMatch(/cannot elect or commit, although any votes .* still count/);
  expect(historyEntriesOf(play.run()).at(-1).type).toBe('election');
  expect(describeScreen(play.run()).join()).not.toContain('cannot elect');
});

it.each(['raft', 'dynamo'])(
  'replays no caption when Keep writing is switched on in %s',
  async (id) => {
    const play = await open(id);
    sendTyped(play, 'tea');
    playUntilCaptionSettles(play);
    setBackgroundTraffic(play.session, true);
    play.settle();
    const captions = listen(play)(20);
    expect(captions[0]).toBe('A client now keeps sending requests.');
    expect(matching(captions, /^(Your|Earlier|c1).*tea/)).toEqual([]);
  },
);

it('has one row for a partition in which a client changes sides', async () => {
  const play = await open('raft');
  for (const side of [['n1'], ['n1', 'c1'], ['n1', 'n2', 'c1']]) {
    play.session.intervene({ kind: 'partition', groups: [side] });
    playFor(play, 0.2);
  }
  expect(historyEntriesOf(play.run()).map(({ detail }) => detail)).toEqual([
    'cut off n1',
    'cut off n1 and n2',
  ]);
});

it('calls a blind write an overwrite in both the caption and the row', async () => {
  const play = await openInMode('dynamo', { versions: 'lww' });
  const captions = ['c1', 'c2'].flatMap((client) => {
    play.session.intervene({
      kind: 'operation',
      client,
      operation: { kind: 'put', key: 'x', value: `of ${client}` },
    });
    return playUntilCaptionSettles(play);
  });
  expect(matching(captions, /overwrote|discard/)).toEqual([expect.stringContaining('blind write')]);
  expect(historyEntriesOf(play.run())[0].row.label).toBe('Overwritten');
});

it('tags no broadcast as lost that one side has delivered', async () => {
  const play = await open('plumtree');
  play.session.intervene({ kind: 'partition', groups: [['n2', 'n3']] });
  sendTyped(play, 'tea');
  play.follow();
  expect(historyEntriesOf(play.run()).at(-1).row.result.effect).toBe('lost');
  expect(describeScreen(play.run())[0]).toMatch(/tea, sent$/);
});

it('ends each turn of an experiment with its prompt', async () => {
  const play = await open('dynamo');
  const experiments = loadedExperiments(play.run().protocol);
  startExperiment(
    play.session,
    experiments.find(({ title }) => title.includes('both sides')),
  );
  play.settle();
  const turns = [1, 2, 3].map(() => {
    performExperimentTurn(play.session, play.stop().turn);
    return watch(play);
  });
  for (const captions of turns) expect(captions.at(-1)).toContain('Your turn: ');
  expect(
    matching(
      turns.flatMap((captions) => captions.slice(0, -1)),
      /siblings/,
    ),
  ).toHaveLength(1);
});

it('says that the siblings of one write come from a retry', async () => {
  const play = await open('dynamo');
  sendTyped(play, 'mango');
  playFor(play, 2);
  play.session.intervene({ kind: 'kill', node: 'n1' });
  expect(matching(listen(play)(40), /siblings/)[0]).toContain('was retried');
});

it('names a duplicate after an early heal if, and only if, a retry has left one', async () => {
  const counts = new Set();
  for (const [waitMicros, to] of [[300_000], [2_100_000], [300_000, 'n2']]) {
    const play = await open('dynamo');
    play.session.intervene({ kind: 'partition', groups: [['n1', 'c1']] });
    for (const [client, value] of Object.entries({ c1: 'tea', c2: 'milk' }))
      play.session.intervene({
        kind: 'operation',
        client,
        ...(client === 'c2' && to && { to }),
        operation: { kind: 'put', key: 'x', value },
      });
    play.session.seekTo(play.run().nowMicros + waitMicros);
    play.settle();
    play.session.intervene({ kind: 'heal' });
    const captions = playUntilCaptionSettles(play);
    const { length } = storedCopiesAt(play.run(), 'n2').copies;
    counts.add(length);
    expect(captions.at(-1)).toContain('x=tea succeeded only after the heal');
    expect(captions.at(-1).includes('duplicate version')).toBe(length > 2);
    expect(matching(captions, /(x=\w+)(,| and) \1/)).toEqual([]);
  }
  expect([...counts].sort()).toEqual([2, 3]);
});

it('says no sentence twice when every holder of two increments crashes', async () => {
  const play = await open('crdt');
  for (const client of ['c1', 'c2']) {
    const operation = { kind: 'add', key: 'likes', amount: 1 };
    play.session.intervene({ kind: 'operation', client, operation });
    play.follow();
  }
  play.session.interveneAll(['n1', 'n2', 'n3'].map((node) => ({ kind: 'kill', node })));
  expect(
    playUntilCaptionSettles(play)
      .at(-1)
      .match(/only at servers that are down/g),
  ).toHaveLength(1);
  expect(routeRequest(play.run(), { client: 'c1', server: null }).why).toMatch(/Restart one/);
});

it('rests on a write that will be lost, also after a later request', async () => {
  const play = await openFreePlay(await loadProtocol('virtual-synchrony'), undefined, { nodes: 5 });
  play.session.intervene({ kind: 'partition', groups: [['n1', 'n2', 'c1']] });
  for (const [value, server] of [
    ['1', 'n1'],
    ['2', 'n4'],
  ]) {
    send(play, { kind: 'put', value }, server);
    expect(playUntilCaptionSettles(play).at(-1)).toMatch(/x=1[^.]* will be lost/);
  }
});

it('tells an election and a read once each', async () => {
  const play = await open('raft');
  toggleCrash(play.session);
  expect(watch(play)).toEqual(
    [/crashes/, /each start an election/, /vote for n1.* came first/, /^n1 wins/].map((words) =>
      expect.stringMatching(words),
    ),
  );
  send(play, { kind: 'get' });
  expect(watch(play)).toEqual(
    [/asks/, /appends the read/, /store the read/, /commits the read/, /read/].map((words) =>
      expect.stringMatching(words),
    ),
  );
});

it.each(['raft', 'zab', 'viewstamped-replication', 'multi-paxos', 'primary-backup'])(
  'gives the timers’ race three seconds of frames in %s',
  async (id) => {
    const play = await open(id);
    const roles = () =>
      ['n1', 'n2', 'n3', 'n4', 'n5']
        .slice(0, play.run().scenario.nodes)
        .map((node) => play.run().protocol.describeNode(play.run().world.node(node).state).role);
    toggleCrash(play.session);
    const before = roles();
    playFor(play, 2.7);
    expect(roles()).toEqual(before);
    playFor(play, 1.3);
    expect(roles()).not.toEqual(before);
  },
);

it.each(['raft', 'zab', 'multi-paxos'].flatMap((id) => [1, 2, 3].map((seed) => [id, seed])))(
  'lists the writes of a failover in the order in which they were made in %s (seed %i)',
  async (id, seed) => {
    const play = await open(id);
    const pick = createRandomPicker(seed);
    toggleCrash(play.session);
    for (const value of ['tea', 'milk']) {
      playFor(play, pick([0.3, 1, 2, 3]));
      sendTyped(play, value);
    }
    watch(play);
    const rows = historyEntriesOf(play.run()).map(({ row, type }) => row?.name ?? type);
    expect(rows).toContain('election');
    expect(rows.filter((row) => row !== 'election')).toEqual(['fault', 'x=tea', 'x=milk']);
  },
);

it('keeps writing through a failover, folds the rows, and says when it leaves older ones out', async () => {
  const play = await open('raft');
  setBackgroundTraffic(play.session, true);
  expect(playFor(play, 29)).toMatch(/^c2’s request to write .* succeeds\.$/);
  toggleCrash(play.session);
  playFor(play, 14);
  const entries = historyEntriesOf(play.run());
  expect(entries.map(({ row, text, title }) => text ?? title ?? row.name).join('; ')).toMatch(
    /^6 writes committed; \w+=\d+; n3 crashed; n\d elected/,
  );
  expect(omitsOlderRows(play.run(), entries)).toBe(false);
  play.session.seekTo(40_000_000);
  play.settle();
  expect(omitsOlderRows(play.run(), historyEntriesOf(play.run()))).toBe(true);
});
