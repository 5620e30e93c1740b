import { nodeDescriptionOf } from '../../../../narration/cluster.ts';
import { withCurrentRules } from '../../../../sim/world/late-rules.ts';
import { InspectorSection } from '../InspectorSection.tsx';
import type { NodePanelProps } from '../panel-props.ts';
import { FieldTree } from './FieldTree.tsx';
import { NameValueList } from './NameValueList.tsx';

/**
 * The "Fields and XState snapshot" page of a server's panel, for authors. It lists the fields that a story can refer
 * to, and the state of the server's machine.
 */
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
