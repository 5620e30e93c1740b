import { expect, it } from 'vitest';
import { parseStoryActions } from '../../narration/setup.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { scenarioOf } from '../../protocols/testing/scenario-runs.ts';
import { sendDefaultWrite } from '../../session/actions/instant-requests.ts';
import { loadPresetLink } from '../../session/free-play/preset.ts';
import { openFreePlay, type TestFreePlaySession } from '../../session/testing/open-free-play.ts';
import { describeStage } from '../description/describe-stage.ts';
import { pillBox } from '../labels/pill-box.ts';
import { placeLabelsWithRetry } from '../labels/place-labels.ts';
import { boxesOverlap, growBox, isBoxInside } from '../layout/geometry.ts';
import { textBoxesOf } from '../layout/text-boxes.ts';
import { laneBetween } from '../links/lanes.ts';
import { shownQuorums } from '../quorums/shown-quorums.ts';
import { composeStage } from '../testing/compose.ts';
import { FREE_PLAY_STAGE_SIZES } from '../testing/screens.ts';
import { stageViewModelOf } from '../use-stage.ts';
import { placedVotesOf } from './place-votes.ts';
import { explainVoteRefusal } from './refusals.ts';
import { loadVoteDrawingModule } from './vote-code.ts';
import { openElectionsOf } from './votes.ts';

const open = async (id: string, settings = {}, atMicros?: number): Promise<TestFreePlaySession> => {
  const protocol = await loadProtocol(id);
  await loadVoteDrawingModule(protocol);
  return openFreePlay(protocol, undefined, settings, atMicros);
};

const stateOf = ({ session }: TestFreePlaySession) => session.store.getState();
const votesIn = (play: TestFreePlaySession) =>
  openElectionsOf(play.run(), stageViewModelOf(stateOf(play)));

const marksOf = (play: TestFreePlaySession, hidesReasons = false) => {
  const { layout } = composeStage(stateOf(play), FREE_PLAY_STAGE_SIZES[0]);
  return placedVotesOf(stateOf(play), layout, hidesReasons).marks;
};

const wordsOf = (play: TestFreePlaySession, hidesReasons = false): Record<string, string> =>
  Object.fromEntries(
    [...marksOf(play, hidesReasons)].map(([id, { label }]) => [
      id,
      label?.lines.map(({ text }) => text).join(' '),
    ]),
  );

/** Moves on event by event until a condition holds. */
const playUntil = (play: TestFreePlaySession, isReached: () => boolean): void => {
  play.settle();
  const limit = play.run().nowMicros + 3_000_000;
  while (!isReached()) {
    expect(play.run().nowMicros).toBeLessThan(limit);
    play.session.seekTo(play.run().world.nextEventMicros());
    play.settle();
  }
};

const crashLeader = (play: TestFreePlaySession): void => {
  const leader = [...stageViewModelOf(stateOf(play)).nodes.values()].find(({ leads }) => leads);
  play.session.intervene({ kind: 'kill', node: leader.id });
};

const cutOffFollower = async (settings = {}): Promise<TestFreePlaySession> => {
  const play = await open('raft', settings);
  play.session.interveneAll([
    { kind: 'cut', from: 'n3', to: 'n4' },
    { kind: 'cut', from: 'n4', to: 'n3' },
  ]);
  sendDefaultWrite(undefined, play.session);
  return play;
};

it('shows both counts and both votes at the stop of Raft’s split vote', async () => {
  const story = scenarioOf(await loadProtocol('raft'), 'split-vote');
  const stop = story.captions.find(({ text }) => text.includes('split vote'));
  const play = await open('raft', story, stop.atMicros);
  expect(wordsOf(play)).toEqual({
    n1: 'Candidate: 2 votes',
    n2: 'Candidate: 2 votes',
    n3: 'Voted for n1',
    n4: 'Voted for n2',
  });
  const shapes = shownQuorums(stateOf(play), false);
  expect(shapes.map(({ members }) => members.join())).toEqual(['n1,n3', 'n2,n4']);
  expect(['n3', 'n4'].map((id) => marksOf(play).get(id).label.colour)).toEqual(
    shapes.map(({ colour }) => colour),
  );
  expect(shapes[0].colour).not.toBe(shapes[1].colour);
  expect(
    describeStage(play.run(), stageViewModelOf(stateOf(play)), false, shapes).join(' '),
  ).toMatch(/Votes for n1.*Votes for n2.*Voted for n1: n3\. Voted for n2: n4\./);
});

it('gives the reason for a refusal and marks the two last entries, except near a question', async () => {
  const play = await cutOffFollower();
  const refusing = () =>
    play
      .run()
      .world.messages()
      .find((sent) => explainVoteRefusal(play.run(), sent)?.includes('log'));
  playUntil(play, () => refusing() !== undefined);
  const { from } = refusing();
  expect(explainVoteRefusal(play.run(), refusing())).toBe(
    `${from} refuses n4 because the candidate’s log (last term 1, index 1) is behind its own (last term 1, index 2).`,
  );
  expect(wordsOf(play)[from]).toBe('Refused n4');
  expect([marksOf(play).get('n4').entry, marksOf(play).get(from).entry]).toMatchObject([
    { isOlder: true, text: 'last: index 1', chip: {} },
    { isOlder: false, text: 'last: index 2', chip: {} },
  ]);
  expect(wordsOf(play, true)).toEqual({ n4: 'Candidate: 1 vote' });
});

it('shortens a refusal’s label to its reason rather than leave it out', async () => {
  const { layout } = composeStage(stateOf(await open('raft')), FREE_PLAY_STAGE_SIZES[0]);
  const request = {
    text: 'vote denied: older log',
    reason: 'older log',
    lane: laneBetween(layout, 'n1', 'n3'),
  };
  const { x } = layout.points.get('n1');
  const walls = [
    { left: 0, right: x - 30, top: 0, bottom: 1_000 },
    { left: x + 100, right: 2_000, top: 0, bottom: 1_000 },
  ];
  const [[{ text }, centre]] = placeLabelsWithRetry([request], walls, walls, layout.size).centres;
  expect(text).toBe('older log');
  expect(walls.some((wall) => boxesOverlap(wall, pillBox(centre, text)))).toBe(false);
});

it.each([
  ['raft', 5, {}],
  ['raft', 7, {}],
  ['raft', 5, { preVote: true }],
  ['zab', 5, {}],
  ['viewstamped-replication', 5, {}],
  ['multi-paxos', 5, {}],
  ['pbft', 4, {}],
  ['primary-backup', 5, { failover: 'election' }],
] as const)(
  '%s with %i servers %o writes its votes clear of other text, and removes them after the election',
  async (id, nodes, changed) => {
    const { parameters } = freePlayOf(await loadProtocol(id)).scenario;
    const play = await open(id, { nodes, parameters: { ...parameters, ...changed } });
    crashLeader(play);
    if (id === 'pbft') sendDefaultWrite(undefined, play.session);
    playUntil(play, () => votesIn(play).candidates.length > 0 && votesIn(play).supports.length > 1);
    for (const screen of FREE_PLAY_STAGE_SIZES) {
      const { layout, widths } = composeStage(stateOf(play), screen);
      const { boxes, marks } = placedVotesOf(stateOf(play), layout, false);
      expect(marks.size, screen.name).toBeGreaterThan(2);
      const withoutRoles = Object.fromEntries(
        Object.entries(widths).map(([node, [role, ...rest]]) => [
          node,
          [marks.has(node) ? 0 : role, ...rest],
        ]),
      );
      const all = [...boxes, ...textBoxesOf(layout, withoutRoles)];
      const covering = boxes.filter((box) =>
        all.some((other) => other !== box && boxesOverlap(growBox(box, -3), other)),
      );
      expect(covering, screen.name).toEqual([]);
    }
    playUntil(play, () => marksOf(play).size === 0);
    expect(
      [...stageViewModelOf(stateOf(play)).nodes.values()].some(({ role }) =>
        /^(Leader|Primary|Prospective)$/.test(role),
      ),
    ).toBe(true);
  },
);

it.each(['raft', 'multi-paxos', 'viewstamped-replication'])(
  'under Play, a new leader’s quorum in %s overlaps only that of a write',
  async (id) => {
    const earlierAfter = async (operation?: object): Promise<readonly string[]> => {
      const play = await open(id);
      if (operation) play.session.intervene({ kind: 'operation', client: 'c1', operation });
      play.follow();
      crashLeader(play);
      play.follow();
      const shapes = shownQuorums({ ...stateOf(play), mode: 'playing' }, false);
      return shapes.flatMap(({ isEarlier, title }) => (isEarlier ? title : []));
    };
    expect(await earlierAfter()).toEqual([]);
    expect(await earlierAfter({ kind: 'get', key: 'x' })).toEqual([]);
    expect(await earlierAfter({ kind: 'put', key: 'x', value: '1' })).toEqual([
      expect.stringContaining('x=1'),
    ]);
  },
);

it('keeps the note of a compared entry inside a phone’s stage, also in late terms', async () => {
  const play = await open('raft', {}, 1_500_000);
  play.session.interveneAll(parseStoryActions(play.run(), 'link servers extra-delay 300 ms'));
  const spans = [];
  for (let atMicros = 5_000_000; atMicros < 9_000_000; atMicros += 100_000) {
    play.session.seekTo(atMicros);
    play.settle();
    for (const height of [270, 346]) {
      const { layout } = composeStage(stateOf(play), {
        ...FREE_PLAY_STAGE_SIZES[5],
        pixels: { width: 390, height },
      });
      for (const [id, { entry }] of placedVotesOf(stateOf(play), layout, false).marks) {
        if (!entry?.note) continue;
        const middle = layout.points.get(id).x + entry.note.x;
        spans.push(Math.min(middle, layout.size.width - middle) - entry.note.width / 2);
      }
    }
  }
  expect(spans.length).toBeGreaterThan(10);
  expect(Math.min(...spans)).toBeGreaterThanOrEqual(0);
});

it('keeps the region of a candidate or voter inside the stage, at every height', async () => {
  const { scenario } = await loadPresetLink(
    '#/raft/free-play?try=lose-one-of-two-regions',
    loadProtocol,
  );
  const play = await open('raft', scenario, 4_000_000);
  for (const node of ['n1', 'n2', 'n3']) play.session.intervene({ kind: 'kill', node });
  playUntil(play, () => votesIn(play).supports.length > 0);
  for (const screen of FREE_PLAY_STAGE_SIZES)
    for (let height = 300; height <= 500; height += 50) {
      const { layout } = composeStage(stateOf(play), {
        ...screen,
        pixels: { ...screen.pixels, height },
      });
      const { boxes } = placedVotesOf(stateOf(play), layout, false);
      const stage = { left: 0, top: 0, right: layout.size.width, bottom: layout.size.height };
      const outside = boxes.filter((box) => !isBoxInside(growBox(box, -3), stage));
      expect(outside, `${screen.name} at ${height}`).toEqual([]);
    }
});
