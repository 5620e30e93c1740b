import { Fragment, memo } from 'react';
import type { ContextVariableItem } from '../../../../session/follow/describe-context.ts';
import type { StepTextPart } from '../../../../session/inspector/describe-step.ts';
import type { CodeOffsetRange } from '../../../editor/places/types.ts';
import styles from './StepStrip.module.css';
import type { FalseGuard, StepStripContent } from './strip-content.ts';

interface StepStripRowsProps {
  readonly content: StepStripContent;
  readonly onReveal: (range: CodeOffsetRange) => void;
}

/** An event or a message: its type, its fields, and the words after them. */
export const EventOrMessageText = ({ fields, name, rest }: StepTextPart) => (
  <>
    <b translate="no">{name}</b> {fields && <code translate="no">{fields}</code>} {rest}
  </>
);

/** Shows the quoted names in a clause in bold type, which takes less room than the quotation marks. */
const Clause = ({ text }: { readonly text: string }) =>
  text.split(/“([^”]*)”/).map((piece, index) =>
    index % 2 === 0 ? (
      piece
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: a name can occur twice, and the pieces have no state
      <b key={index} translate="no">
        {piece}
      </b>
    ),
  );

const Outputs = ({
  parts,
  verb,
}: {
  readonly parts: readonly StepTextPart[];
  readonly verb: string;
}) =>
  parts.map((part) => (
    <span key={`${part.name} ${part.fields}`}>
      {verb} <EventOrMessageText {...part} />
    </span>
  ));

const Guard = ({
  guard,
  onReveal,
}: { readonly guard: FalseGuard } & Pick<StepStripRowsProps, 'onReveal'>) => {
  const { condition, name, range, remark } = guard;
  const text = (
    <>
      {name && <b translate="no">{name} </b>}
      {condition ? <code translate="no">{condition}</code> : !name && 'an unnamed guard'}
      {remark && <> ({remark})</>}
    </>
  );
  return range ? (
    <button
      type="button"
      className={styles['guard']}
      data-tip="Show this guard in the code"
      onClick={() => onReveal(range)}
    >
      {text}
    </button>
  ) : (
    <span className={styles['guard']}>{text}</span>
  );
};

const Variable = ({ before, change, detail, name, value }: ContextVariableItem) => (
  <code translate="no" data-change={change} data-tip={detail}>
    {name}
    {change === 'none' || change === 'set' ? '=' : ` ${change}: `}
    {before !== undefined && `${before} → `}
    <b>{value}</b>
  </code>
);

/** A step's result, its false guards and the server's variables after it. */
export const StepStripRows = memo(({ content, onReveal }: StepStripRowsProps) => {
  const { caveat, context, guards, results, step } = content;
  const isSilent = step.outputs.length + step.unsent.length === 0;
  return (
    <dl>
      {step.ignored !== null && (
        <>
          <dt>
            <span className={styles['ignored']}>Ignored</span>
          </dt>
          <dd>
            <Clause text={step.ignored} />
          </dd>
        </>
      )}
      {(step.ignored === null || results.length > 0 || !isSilent) && (
        <>
          <dt>Result</dt>
          <dd className={styles['results']}>
            {results.map((text) => (
              <span key={text}>
                <Clause text={text} />
              </span>
            ))}
            <Outputs verb="sends" parts={step.outputs} />
            <Outputs verb="will send" parts={step.unsent} />
            {isSilent && <span>sends nothing</span>}
          </dd>
        </>
      )}
      {guards.length > 0 && (
        <>
          <dt>
            <span className={styles['false']}>False</span>
          </dt>
          <dd>
            {guards.map((guard, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: two guards can be alike
              <Guard key={index} guard={guard} onReveal={onReveal} />
            ))}
          </dd>
        </>
      )}
      {caveat && (
        <>
          <dt>Marks</dt>
          <dd>{caveat}</dd>
        </>
      )}
      {context.length > 0 && (
        <>
          <dt>Context</dt>
          <dd className={styles['context']}>
            {context.map((item) => (
              <Fragment key={`${item.name} ${item.change} ${item.value}`}>
                <Variable {...item} />{' '}
              </Fragment>
            ))}
          </dd>
        </>
      )}
    </dl>
  );
});
