import { useRef } from 'react';
import type { RolePlayViewpoint } from '../../session/state.ts';
import { useSession } from '../../session/store.ts';
import { clamp } from '../../sim/data/arithmetic.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { cssColour, nodeColour } from '../../ui/epoch.ts';
import { UNTRANSLATED } from '../../ui/translation/untranslated.ts';
import { CHIP_TRAY_HEIGHT } from '../chips/chip-geometry.ts';
import { ValueChip } from '../chips/ValueChip.tsx';
import { Arrow } from '../labels/Marks.tsx';
import { ROLE_FONT_SIZE, textWidth } from '../labels/text-fit.ts';
import { distance, interpolate, ORIGIN } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { roleLabelPoint, rowTopOf } from '../layout/row-slots.ts';
import { nameFontSize } from '../nodes/glyph-geometry.ts';
import glyph from '../nodes/NodeGlyph.module.css';
import { DiscLabels } from '../nodes/NodeGlyph.tsx';
import type { SceneProps } from '../Scene.tsx';
import stage from '../Stage.module.css';
import { useSceneLayout } from '../use-scene-layout.ts';
import { useStageViewModel } from '../use-stage.ts';
import styles from './SingleServerScene.module.css';
import { singleServerViewOf } from './single-server-view.ts';
import { placeYouTag, YouTag } from './YouTag.tsx';

/** In stage units: the gap between a disc and the arrow, and half the height of the input's label. */
const ARROW_GAP = 8;
const LABEL_RADIUS = 15;

interface PartProps {
  readonly server: NodeId;
  readonly layout: StageLayout;
}

const OwnServer = ({
  from,
  layout,
  run,
  server,
}: PartProps & { readonly run: Run; readonly from: NodeId | null }) => {
  const palette = useStageViewModel((view) => view.palette) ?? undefined;
  const { appearance, row } = singleServerViewOf(run, server, layout);
  const { x, y } = layout.points.get(server) ?? ORIGIN;
  const { metrics } = layout;
  const sourceY = layout.points.get(from ?? '')?.y ?? layout.size.height / 2;
  // On a narrow stage the row of chips is below the disc. Omit the row if it would hide the head of an arrow that comes
  // from below.
  const hidesArrow = !layout.rowSlots?.has(server) && sourceY > y + metrics.radius;
  return (
    <g
      className={glyph['node']}
      transform={`translate(${x} ${y})`}
      style={{ color: nodeColour(appearance) }}
      data-node={server}
      data-leads={appearance.leads}
      data-tone={appearance.tone}
      data-has-epoch={appearance.epoch !== null}
      data-has-timeout={false}
    >
      <circle className={styles['halo']} r={metrics.radius + ARROW_GAP} />
      <g className={glyph['looks']}>
        <circle className={glyph['disc']} r={metrics.radius - 2} />
        <DiscLabels appearance={appearance} metrics={metrics} epochWord={run.protocol.epochWord} />
        <text
          className={glyph['role']}
          {...roleLabelPoint(layout, server, textWidth(appearance.specialRole, ROLE_FONT_SIZE))}
        >
          {appearance.specialRole}
        </text>
      </g>
      {row && !hidesArrow && (
        <g transform={`translate(${row.x} ${rowTopOf(layout, server) + CHIP_TRAY_HEIGHT / 2})`}>
          {row.stub && row.stub.count > 0 && (
            <ValueChip
              form="folded"
              text={row.stub.text}
              width={row.stub.width}
              color={cssColour(row.stub.colour)}
              transform={`translate(${row.stub.x} 0)`}
            />
          )}
          {row.chips.map(
            ({ copy, isDiscarded, key, text, width, x: chipX }) =>
              copy &&
              !isDiscarded && (
                <ValueChip
                  key={key}
                  {...{ text, width }}
                  form={copy.isVariable ? 'variable' : copy.state}
                  color={cssColour(copy.colour, palette)}
                  transform={`translate(${chipX} 0)`}
                />
              ),
          )}
        </g>
      )}
    </g>
  );
};

/**
 * Draws the server's input. A message is an arrow from its sender. A timer is an arrow from its label, which is placed
 * towards the middle of the stage.
 */
const Input = ({
  from,
  label,
  layout,
  server,
}: PartProps & NonNullable<RolePlayViewpoint['input']>) => {
  const { metrics, points, size } = layout;
  const reach = metrics.radius + ARROW_GAP;
  const own = points.get(server) ?? ORIGIN;
  const sender = from === null || from === server ? undefined : points.get(from);
  const source = sender ?? { x: own.x, y: own.y + (own.y > size.height / 2 ? -2.5 : 2.5) * reach };
  const share = reach / distance(source, own);
  const start = sender ? interpolate(source, own, share) : source;
  const middle = sender ? interpolate(source, own, 0.5) : source;
  const degrees = (Math.atan2(own.y - source.y, own.x - source.x) * 180) / Math.PI;
  const halfWidth = textWidth(label, ROLE_FONT_SIZE) / 2 + LABEL_RADIUS;
  // Lift the label off a horizontal arrow, where it would hide the line or even the discs.
  const isTight = Math.abs(middle.x - own.x) < halfWidth + reach;
  const lift =
    Math.abs(middle.y - own.y) > reach ? 0 : LABEL_RADIUS + ARROW_GAP + (isTight ? reach : 0);
  const x = clamp(middle.x, halfWidth, size.width - halfWidth);
  return (
    <g className={styles['input']}>
      <Arrow lane={{ start, control: start, end: interpolate(own, source, share), degrees }} />
      <g
        transform={`translate(${x} ${Math.max(LABEL_RADIUS, middle.y + (source.y > own.y + 1 ? lift : -lift))})`}
      >
        <rect
          x={-halfWidth}
          y={-LABEL_RADIUS}
          width={2 * halfWidth}
          height={2 * LABEL_RADIUS}
          rx={LABEL_RADIUS}
        />
        <text y={5}>{label}</text>
      </g>
    </g>
  );
};

/**
 * Draws the stage as one server sees it in a role play: itself, its input, and only the names of the other nodes. Nodes
 * are at their positions without a partition, so that the layout reveals nothing.
 */
export const SingleServerScene = ({ head, pixels, seating, showsClients }: SceneProps) => {
  const {
    members,
    size,
    unsplit: layout,
  } = useSceneLayout(useRef(null), pixels, head, showsClients, seating);
  const run = useSession((state) => state.run);
  const viewpoint = useSession((state) => state.viewpoint);
  if (!run || !viewpoint?.input) return null;
  const { input, server } = viewpoint;
  const { radius } = layout.metrics;
  const others = [...layout.points].filter(
    ([id]) => id !== server && (id === input.from || members.servers.includes(id)),
  );
  const tag = placeYouTag(layout, server);
  return (
    <svg
      {...UNTRANSLATED}
      className={stage['scene']}
      viewBox={`0 0 ${size.width} ${size.height}`}
      aria-hidden="true"
    >
      {others.map(([id, { x, y }]) => (
        <g
          key={id}
          className={styles['unknown']}
          transform={`translate(${x} ${y})`}
          style={{ fontSize: nameFontSize(radius) }}
          data-unknown={id}
        >
          <rect
            x={-radius}
            y={-radius}
            width={2 * radius}
            height={2 * radius}
            rx={layout.clients.has(id) ? radius / 4 : radius}
          />
          <text y={-2}>{id}</text>
          <text y={0.6 * radius}>?</text>
        </g>
      ))}
      <Input {...input} {...{ layout, server }} />
      <OwnServer from={input.from} {...{ layout, run, server }} />
      {tag && <YouTag {...tag} />}
    </svg>
  );
};
