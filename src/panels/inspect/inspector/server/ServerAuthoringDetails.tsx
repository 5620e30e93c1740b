import { nodeDescriptionOf } from '../../../../narration/cluster.ts';
import { withCurrentRules } from '../../../../sim/world/late-rules.ts';
import { InspectorSection } from '../InspectorSection.tsx';
import type { NodePanelProps } from '../panel-props.ts';
import { FieldTree } from './FieldTree.tsx';
import { NameValueList } from './NameValueList.tsx';

/** A server as authors need it: the fields that a story can ask about, and the state of its machine. */
export const ServerAuthoringDetails = ({ run, node: { state, status } }: NodePanelProps) => {
  const { fields } = nodeDescriptionOf(run.protocol, withCurrentRules(run, state));
  const aside = status === 'down' ? 'before the crash' : undefined;
  return (
    <>
      {fields.length > 0 && (
        <InspectorSection title="Fields for stories and exercises" aside={aside}>
          <NameValueList facts={fields} />
        </InspectorSection>
      )}
      <InspectorSection title="XState snapshot" aside={aside}>
        <FieldTree value={{ stateValue: state.value, ...Object(state.context) }} />
      </InspectorSection>
    </>
  );
};
