import { nodeDescriptionOf } from '../../../../narration/cluster.ts';
import { withCurrentRules } from '../../../../sim/world/late-rules.ts';
import type { NodePanelProps } from '../panel-props.ts';
import { Section } from '../Section.tsx';
import { Facts } from './Facts.tsx';
import { FieldTree } from './FieldTree.tsx';

/** A server as authors need it: the fields that a story can ask about, and the state of its machine. */
export const Snapshot = ({ run, node: { state, status } }: NodePanelProps) => {
  const { fields } = nodeDescriptionOf(run.protocol, withCurrentRules(run, state));
  const aside = status === 'down' ? 'before the crash' : undefined;
  return (
    <>
      {fields.length > 0 && (
        <Section title="Fields for stories and exercises" aside={aside}>
          <Facts facts={fields} />
        </Section>
      )}
      <Section title="XState snapshot" aside={aside}>
        <FieldTree value={{ stateValue: state.value, ...Object(state.context) }} />
      </Section>
    </>
  );
};
