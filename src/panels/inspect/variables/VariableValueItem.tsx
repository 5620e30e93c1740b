import { useEffect, useRef } from 'react';
import type { StyledValueChip, ValueDisplayItem } from '../../../narration/variables.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import forms from '../../../ui/CopyChip.module.css';
import { cssColour } from '../../../ui/epoch.ts';
import { valueColoursOf } from '../../run/caption/mention-colours.ts';
import styles from './Variables.module.css';

/**
 * The longest previous value, in characters, that is shown beside the new one. A longer one would distract, so it goes
 * in the tooltip.
 */
const MAX_EARLIER_LENGTH = 7;

const Padlock = () => (
  <svg viewBox="-5 -7 10 13" role="img" aria-label="locked">
    <path d="M-2.5-1v-2a2.5 2.5 0 0 1 5 0v2" />
    <rect x={-4.5} y={-1.5} width={9} height={6.5} rx={1.5} />
  </svg>
);

const Chip = ({ colour, copy, index, label, state }: StyledValueChip) => {
  const session = useContextSession();
  const color = useSession((shown) => cssColour(colour, valueColoursOf(shown)));
  const isPointing = useRef(false);
  const point = (isOver: boolean): void => {
    isPointing.current = isOver;
    session.setHoveredCopy((isOver && copy) || null);
  };
  // A chip that unmounts under the pointer gets no leave event, and its copies on the stage would stay highlighted.
  useEffect(
    () => () => {
      if (isPointing.current) session.setHoveredCopy(null);
    },
    [session],
  );
  return (
    <span
      className={`${forms['chip']} ${styles['chip']}`}
      data-state={state}
      data-quiet={copy?.isNoOp}
      style={{ color }}
      onPointerEnter={() => point(true)}
      onPointerLeave={() => point(false)}
    >
      <span>
        {index !== undefined && (
          <>
            <small>{index}</small>{' '}
          </>
        )}
        {label}
        {state === 'locked' && <Padlock />}
      </span>
    </span>
  );
};

/**
 * Renders a variable's value as text and chips (small coloured boxes for stored values). The value is highlighted if
 * the displayed step changed it.
 */
export const VariableValueItem = ({
  isBlank,
  isChanged,
  isUnsaved,
  pieces,
  was,
}: ValueDisplayItem) => {
  const content = (
    <span className={styles[isBlank ? 'quiet' : 'value']} data-unsaved={isUnsaved}>
      {[...pieces.entries()].map(([position, piece]) =>
        typeof piece === 'string' ? piece : <Chip key={position} {...piece} />,
      )}
    </span>
  );
  if (!isChanged) return content;
  const isInline = was !== undefined && was.length <= MAX_EARLIER_LENGTH;
  return (
    <mark data-tip={was === undefined || isInline ? undefined : `Before: ${was}`}>
      {isInline && <span className={styles['quiet']}>{was} → </span>}
      {content}
    </mark>
  );
};
