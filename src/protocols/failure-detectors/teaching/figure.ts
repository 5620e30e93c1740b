import {
  type Figure,
  type FigureBox,
  type Figures,
  formatDuration,
  type Micros,
  nodeHeading,
} from '../../../kit/internal.ts';
import { detectorNode, lastSignMicros, type Observer, type Peer } from '../algorithm/node.ts';
import { MAX_PHI, phiCurve } from '../algorithm/phi.ts';
import { DETECTORS, type Detector } from '../paper.ts';

const CURVE_POINTS = 100;
const ROW_LABELS = { fixed: 'Fixed', increasing: 'Increasing', phi: 'Phi', gossip: 'Gossip' };

const verdictCell = (peer: Peer, detector: Detector, nowMicros: Micros): FigureBox => {
  const details = [formatDuration(peer.timeouts[detector])];
  if (peer.suspectedBy.includes(detector))
    return { text: 'suspected', shortText: '?', details, colour: 'bad', style: 'filled' };
  const elapsed = (nowMicros - lastSignMicros(peer, detector)) / peer.timeouts[detector];
  return { text: 'trusted', details, colour: 'good', fraction: Math.max(0, Math.min(1, elapsed)) };
};

const phiDiagram = (
  { self: { parameters }, table }: Observer,
  nowMicros: Micros,
): Figure['diagrams'][number] => {
  const step = parameters.heartbeatInterval;
  const spanMicros =
    step * Math.ceil(Math.max(3, ...table.map(({ timeouts }) => (1.3 * timeouts.phi) / step)));
  const curveOf = ({ heardAtMicros, intervals }: Peer) => {
    const phiAt = phiCurve(intervals, parameters);
    const silenceMicros = Math.max(0, Math.min(spanMicros, nowMicros - heardAtMicros));
    return Array.from({ length: CURVE_POINTS + 1 }, (_, index) => {
      const micros = (silenceMicros * index) / CURVE_POINTS;
      return [micros / 1_000, Number(phiAt(micros).toFixed(1))] as const;
    });
  };
  const bySilence = table.toSorted((a, b) => a.heardAtMicros - b.heardAtMicros);
  const suspects = bySilence.filter(({ suspectedBy }) => suspectedBy.length > 0);
  // Prefer the latest suspect: a crashed peer would stay the quietest forever.
  const shown = suspects.length > 0 ? suspects.slice(-1) : bySilence.slice(0, 1);
  return {
    kind: 'series',
    x: { label: 'ms since the last heartbeat', maximum: spanMicros / 1_000 },
    y: { label: `suspicion level φ, up to ${MAX_PHI}`, maximum: MAX_PHI },
    series: [
      {
        label: 'threshold',
        colour: 'bad',
        points: [
          [0, parameters.threshold],
          [spanMicros / 1_000, parameters.threshold],
        ],
      },
      ...shown.map((peer) => ({
        label: `for ${peer.id}`,
        colour: 'accent' as const,
        isShaded: true,
        points: curveOf(peer),
      })),
    ],
  };
};

/** One node's verdicts by detector and peer, and its suspicion level φ. */
export const figures: Figures = (input) => {
  const { nodes, settings } = input;
  const number = Math.min(
    nodes.length,
    settings['observer'] ??
      1 +
        Math.max(
          0,
          nodes.findIndex(({ status }) => status === 'up'),
        ),
  );
  const view = nodes[number - 1];
  if (view === undefined) return [];
  const observer = detectorNode.of(view.state);
  return [
    {
      id: 'detectors',
      title: 'Detectors',
      subtitle:
        view.status === 'down' ? `${view.id} is down` : `${view.id}’s verdicts and timeouts`,
      controls: [
        { name: 'observer', label: 'Observer', minimum: 1, maximum: nodes.length, value: number },
      ],
      diagrams:
        view.status === 'down'
          ? []
          : [
              {
                kind: 'grid',
                columns: nodes
                  .filter((node) => node !== view)
                  .map(({ id, status }) => ({ ...nodeHeading(input, id), detail: status })),
                rows: DETECTORS.map((detector) => ({
                  label: ROW_LABELS[detector],
                  cells: observer.table.map((peer) =>
                    verdictCell(peer, detector, view.localMicros),
                  ),
                })),
              },
              phiDiagram(observer, view.localMicros),
            ],
    },
  ];
};
