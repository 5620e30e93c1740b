import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { ShownViolationMark } from '../../session/state.ts';
import type { Box } from '../layout/geometry.ts';
import type { EvidenceOutline } from './frames.ts';
import { VIOLATION_LABEL_DIMENSIONS } from './label-forms.ts';
import type { PlacedViolationLabel } from './place-harm.ts';
import { taperedTailPathOf } from './tails.ts';
import styles from './ViolationLabel.module.css';

const DESCENT = 4;
const CROSS = 'M.5-4.5l9 9m0-9l-9 9';
const EXCLAMATION_MARK = 'M5-6V1M5 6v.1';

const rectOf = ({ bottom, left, right, top }: Box) => ({
  x: left,
  y: top,
  width: right - left,
  height: bottom - top,
});

const drawFrame = ({ box, kind, node }: EvidenceOutline) => {
  const rect = { ...rectOf(box), rx: kind === 'disc' ? box.right - box.left : 10 };
  return (
    <g key={`${node} ${box.left}`} className={styles['frame']} data-frame={kind} data-of={node}>
      {kind !== 'card' && <rect className={styles['gap']} {...rect} />}
      <rect {...rect} />
    </g>
  );
};

interface HarmProps extends PlacedViolationLabel {
  readonly harm: ShownViolationMark;
  /** True if the messages on the stage are de-emphasised, so that the violation stands out. */
  readonly isQuiet: boolean;
}

/**
 * Draws the parts of a violation's annotation that lie under the nodes' text: the label's pointers (tails), and the
 * frames around discs and cards. A disc that is the only evidence gets no frame, or the server would look Byzantine.
 */
export const ViolationUnderlay = ({ frames, harm, tails }: HarmProps) => (
  <g className={styles['harm']} data-mild={harm.isMild || undefined}>
    {frames
      .filter(({ kind }) => kind === 'card' || (kind === 'disc' && frames.length > 1))
      .map(drawFrame)}
    {tails.length > 0 && (
      <path
        className={styles['tails']}
        data-tails={tails.length}
        d={tails.map(taperedTailPathOf).join('')}
      />
    )}
  </g>
);

/**
 * Sets an attribute on the `<svg>` that contains an element. A CSS `:has` selector could do the same, but would restyle
 * every message at each change of the scene.
 */
const useSceneFlag = (element: RefObject<SVGGElement | null>, name: string, isSet: boolean): void =>
  useLayoutEffect(() => {
    const scene = isSet ? element.current?.ownerSVGElement : null;
    scene?.setAttribute(name, '');
    return () => scene?.removeAttribute(name);
  }, [element, name, isSet]);

/**
 * Draws a violation's label, which says in a few words what went wrong, and the frames around the chips that show it.
 */
export const ViolationLabel = ({ box, frames, harm, isQuiet, lines, type }: HarmProps) => {
  const mark = useRef<SVGGElement>(null);
  const chips = frames.filter(({ kind }) => kind === 'chip');
  useSceneFlag(mark, 'data-harm-stop', isQuiet);
  useSceneFlag(mark, 'data-harm-chip', chips.length > 0);
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: the stage's description begins with it
    <g
      ref={mark}
      className={styles['harm']}
      data-harm={harm.id}
      data-mild={harm.isMild || undefined}
      data-past={harm.evidence === null || undefined}
      aria-hidden="true"
    >
      {chips.map(drawFrame)}
      <g className={styles['label']} data-tip={harm.description}>
        <rect {...rectOf(box)} rx={4} />
        <path
          transform={`translate(${box.left + VIOLATION_LABEL_DIMENSIONS.padding} ${(box.top + box.bottom) / 2})`}
          d={harm.isMild ? EXCLAMATION_MARK : CROSS}
        />
        {lines.map((line, row) => (
          <text
            key={line}
            x={(box.left + VIOLATION_LABEL_DIMENSIONS.sign + box.right) / 2}
            y={
              (box.top + box.bottom) / 2 +
              (row + 1 - lines.length / 2) * (type + VIOLATION_LABEL_DIMENSIONS.leading) -
              DESCENT
            }
            fontSize={type}
          >
            {line}
          </text>
        ))}
      </g>
    </g>
  );
};
