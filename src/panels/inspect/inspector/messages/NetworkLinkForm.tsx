import { linkSettingsOf } from '../../../../session/network/link-settings.ts';
import { useContextSession } from '../../../../session/store.ts';
import type { NodeId } from '../../../../sim/data/identifiers.ts';
import type { Run } from '../../../../sim/run/run.ts';
import type { LinkSettings } from '../../../../sim/scenario/intervention.ts';
import { Field } from '../../../../ui/Field.tsx';
import { Select } from '../../../../ui/Select.tsx';
import { latencyDistributions, linkFaultChoices } from '../../../common/setting-choices.ts';
import { LinkOrDiskSettingsForm, PercentField } from '../cluster/LinkOrDiskSettingsForm.tsx';
import { InspectorSection } from '../InspectorSection.tsx';

/** A link, or one of its directions. */
export interface NetworkLinkProps {
  readonly run: Run;
  readonly from: NodeId;
  readonly to: NodeId;
}

/** The form for one direction of a link. */
export const NetworkLinkForm = ({ run, from, to }: NetworkLinkProps) => {
  const session = useContextSession();
  const settings: Required<LinkSettings> = { spread: 'even', ...linkSettingsOf(run, from, to) };
  const whose = `${from} to ${to}`;
  return (
    <InspectorSection title={`${from} → ${to}`}>
      <LinkOrDiskSettingsForm
        key={JSON.stringify(settings)}
        settings={settings}
        whose={whose}
        leastLatencyMillis={0.001}
        scopes={[
          {
            label: 'Apply',
            apply: (changed) => session.intervene({ kind: 'setLink', from, to, settings: changed }),
          },
          {
            label: 'Both ways',
            apply: (changed) =>
              session.interveneAll([
                { kind: 'setLink', from, to, settings: changed },
                { kind: 'setLink', from: to, to: from, settings: changed },
              ]),
          },
          {
            label: 'Every link',
            apply: (changed) => session.intervene({ kind: 'setLink', settings: changed }),
          },
        ]}
      >
        {(draft, change) => (
          <>
            <Field label="Distribution">
              <Select
                label={`Latency distribution, ${whose}`}
                choices={latencyDistributions}
                value={draft.spread}
                onChange={(spread) => change({ spread })}
              />
            </Field>
            {linkFaultChoices.map(({ name, label }) => (
              <PercentField
                key={name}
                label={label}
                whose={whose}
                share={draft[name]}
                onChange={(share) => change({ [name]: share })}
              />
            ))}
          </>
        )}
      </LinkOrDiskSettingsForm>
    </InspectorSection>
  );
};
