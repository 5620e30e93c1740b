import { expect, it } from 'vitest';
import { actionsToSetDial } from '../../narration/dial.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { networkFaultLabelOf } from '../../session/network/network-tags.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import { listFaultyLinks } from './faulty-links.ts';

const DIAL = { axis: 'extraDelayMicros', ends: ['n1', 'n3'] } as const;

const open = async (latencyMicros, settings = {}) =>
  openFreePlay(await loadProtocol('abd'), undefined, { network: { latencyMicros }, ...settings });

it.each([
  ['free play', [8_000, 14_000], {}],
  [
    'a story with a fixed latency',
    [10_000, 10_000],
    { captions: [{ atMicros: 0, text: 'Hello.' }] },
  ],
])(
  'adds the delay on its label to every message of a slow link in %s',
  async (_, range, settings) => {
    const { run, session } = await open(range, settings);
    session.interveneAll(actionsToSetDial(run(), DIAL, 200_000));
    expect(listFaultyLinks(run())).toMatchObject([{ amounts: '+200 ms', isBothWays: true }]);
    expect(run().world.linkSettings('n3', 'n1').latencyMicros).toEqual(
      range.map((each) => each + 200_000),
    );
    expect(networkFaultLabelOf(run(), true).tip).toContain('n1 – n3: 200 ms slower');
  },
);

it.each([
  [8_000, 'up to +200 ms'],
  [108_000, '+100 ms to +200 ms'],
])('labels a link whose shortest delay is %i µs as “%s”', async (least, amounts) => {
  const { run, session } = await open([8_000, 14_000]);
  const settings = { latencyMicros: [least, 214_000] };
  session.intervene({ kind: 'setLink', from: 'n1', to: 'n3', settings });
  expect(listFaultyLinks(run())).toMatchObject([{ amounts }]);
});
