import { memo } from 'react';
import { pathThrough, type Size } from '../layout/geometry.ts';
import type { SideStatus } from '../stage-view.ts';
import { type PartitionZones, zoneOutlinesOf } from './boundaries.ts';
import styles from './Zones.module.css';
import type { ZoneLabel } from './zone-labels.ts';

interface GroundsProps {
  readonly sideStatuses: readonly SideStatus[];
  /** The shapes of the sides' zones, or null while there is no partition. */
  readonly grounds: PartitionZones | null;
  readonly size: Size;
  readonly isPreview: boolean;
}

interface GroundLabelsProps extends Pick<GroundsProps, 'sideStatuses'> {
  readonly labels: readonly (ZoneLabel | null)[];
}

const CORNER_RADIUS = 12;

const Label = ({ label }: { readonly label: ZoneLabel }) => {
  const { box, isRightAligned: isRight, lines, sentence, type } = label;
  const { bottom, left, right, top } = box;
  const pitch = (bottom - top) / lines.length;
  return (
    <text
      fontSize={type}
      textAnchor={isRight ? 'end' : 'start'}
      data-tip={lines.join(' ') === sentence ? undefined : sentence}
    >
      {lines.map((line, place) => (
        <tspan key={line} x={isRight ? right : left} y={top + type + place * pitch}>
          {line}
        </tspan>
      ))}
    </text>
  );
};

/** Tints the zone of each side of a partition by whether it can serve clients. */
export const ZoneBackgrounds = memo(({ sideStatuses, grounds, size, isPreview }: GroundsProps) => (
  <g className={styles['grounds']} data-preview={isPreview}>
    {sideStatuses.map(({ part, able }, place) => {
      if (grounds === null && able === true) return null;
      const area = grounds?.areas?.[place];
      const path = zoneOutlinesOf(grounds, place, size)
        .map((outline) => pathThrough(outline, true))
        .join('');
      return (
        <g key={part.servers[0]} className={able ? styles['able'] : styles['unable']}>
          {area ? (
            <rect
              data-side={[...part.servers, ...part.clients].join(' ')}
              x={area.left}
              y={area.top}
              width={area.right - area.left}
              height={area.bottom - area.top}
              rx={CORNER_RADIUS}
            />
          ) : (
            <path d={path} />
          )}
        </g>
      );
    })}
  </g>
));

const lookOf = ({ able, isNeutral }: SideStatus): string =>
  able === 'partly' && !isNeutral ? able : able ? 'able' : 'unable';

/** Labels each side of a partition with its availability. */
export const ZoneLabels = memo(({ sideStatuses, labels }: GroundLabelsProps) => (
  <g className={styles['labels']}>
    {sideStatuses.map((side, place) => {
      const { part } = side;
      const label = labels[place] ?? null;
      return label === null ? null : (
        <g key={part.servers[0]} className={styles[lookOf(side)]} data-heading={part.servers[0]}>
          <Label label={label} />
        </g>
      );
    })}
  </g>
));

interface PartitionBoundariesProps {
  readonly grounds: Pick<PartitionZones, 'boundaries'>;
  readonly onHeal: (groups: readonly [number, number]) => void;
}

/** Draws the dashed lines between zones. Clicking one heals every link across it. */
export const PartitionBoundaries = memo(({ grounds, onHeal }: PartitionBoundariesProps) => (
  <g>
    {grounds.boundaries.map(({ groups, line }) => {
      const path = pathThrough(line);
      return (
        <g
          key={path}
          className={styles['boundary']}
          role="button"
          tabIndex={-1}
          aria-label="Heal this partition"
          data-tip="Heal this partition"
          onClick={() => onHeal(groups)}
          onKeyDown={(event) => event.key === 'Enter' && onHeal(groups)}
        >
          <path className={styles['boundaryTarget']} d={path} />
          <path className={styles['boundaryLine']} d={path} />
        </g>
      );
    })}
  </g>
));
