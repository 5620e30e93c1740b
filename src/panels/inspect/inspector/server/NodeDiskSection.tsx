import { useState } from 'react';
import { formatDiskSettings } from '../../../../narration/text.ts';
import { useContextSession } from '../../../../session/store.ts';
import type { NodeId } from '../../../../sim/data/identifiers.ts';
import type { NodeView } from '../../../../sim/protocol/world-view.ts';
import { Button } from '../../../../ui/Button.tsx';
import { Field } from '../../../../ui/Field.tsx';
import { Select } from '../../../../ui/Select.tsx';
import { diskWriteOrderOf, diskWriteOrders } from '../../../common/setting-choices.ts';
import { LinkOrDiskSettingsForm, PercentField } from '../cluster/LinkOrDiskSettingsForm.tsx';
import { InspectorButtonRow } from '../InspectorButtonRow.tsx';
import { InspectorSection } from '../InspectorSection.tsx';
import { FieldTree } from './FieldTree.tsx';
import { formatData, summariseData, topLevelFields } from './format-data.ts';
import { NameValueList } from './NameValueList.tsx';
import styles from './NodeDiskSection.module.css';

/** The disk's fields, with expandable details for structured values. */
const Stored = ({ value }: { readonly value: unknown }) => {
  const fields = topLevelFields(value).map((field) => ({
    ...field,
    parts: summariseData(field.value),
  }));
  return (
    <>
      <NameValueList
        facts={fields.flatMap(({ name, value, parts }) =>
          parts === null ? [{ name, value: formatData(value) }] : [],
        )}
      />
      {fields.map(
        ({ name, value, parts }) =>
          parts !== null &&
          typeof value === 'object' &&
          value !== null && (
            <details key={name}>
              <summary className={styles['parts']}>
                {name}: {parts}
              </summary>
              <FieldTree value={value} />
            </details>
          ),
      )}
    </>
  );
};

/** The disk's write settings. */
const Writing = ({ node: { disk, id }, servers }: NodeDiskSectionProps) => {
  const session = useContextSession();
  const { latencyMicros, failure, queue } = disk;
  // The inspector renders often, so the form is mounted only while it is open.
  const [isOpen, setIsOpen] = useState(false);
  const unusual = { ...(failure > 0 && { failure }), ...(queue && { queue }) };
  return (
    <details open={isOpen} onToggle={(event) => setIsOpen(event.currentTarget.open)}>
      <summary className={styles['parts']}>
        Write settings: {formatDiskSettings({ latencyMicros, ...unusual })}
      </summary>
      {isOpen && (
        <LinkOrDiskSettingsForm
          key={JSON.stringify(disk)}
          settings={disk}
          whose={`disk of ${id}`}
          leastLatencyMillis={0}
          scopes={[
            {
              label: 'Apply',
              apply: (settings) => session.intervene({ kind: 'setDisk', node: id, settings }),
            },
            {
              label: 'Apply to all disks',
              apply: (settings) =>
                session.interveneAll(servers.map((node) => ({ kind: 'setDisk', node, settings }))),
            },
          ]}
        >
          {(draft, change) => (
            <>
              <Field label="Write order">
                <Select
                  label={`Order of writes, disk of ${id}`}
                  choices={diskWriteOrders}
                  value={diskWriteOrderOf(draft)}
                  onChange={(order) => change({ queue: order === 'queue' })}
                />
              </Field>
              <PercentField
                label="Lost writes"
                whose={`disk of ${id}`}
                share={draft.failure}
                onChange={(share) => change({ failure: share })}
              />
            </>
          )}
        </LinkOrDiskSettingsForm>
      )}
    </details>
  );
};

interface NodeDiskSectionProps {
  readonly node: NodeView;
  /** The servers that "Apply to all disks" affects. */
  readonly servers: readonly NodeId[];
}

/** A node's disk contents, pending writes and disk faults. */
export const NodeDiskSection = ({ node, servers }: NodeDiskSectionProps) => {
  const session = useContextSession();
  const { durable, pendingWrites, status, id } = node;
  const canWipe = status === 'down' && durable !== null;
  return (
    <InspectorSection
      title="Disk"
      aside={pendingWrites > 0 ? `writing (${pendingWrites} in progress)` : 'synced'}
    >
      {durable === null ? (
        <p className={styles['note']}>The disk is empty.</p>
      ) : (
        <Stored value={durable} />
      )}
      {(canWipe || pendingWrites > 0) && (
        <InspectorButtonRow label={`Disk of ${id}`}>
          {canWipe && (
            <Button onClick={() => session.intervene({ kind: 'wipeDisk', node: id })}>
              Wipe the disk
            </Button>
          )}
          {pendingWrites > 0 && (
            <Button
              tip="Pending writes will report success without being stored"
              onClick={() => session.intervene({ kind: 'loseUnsynced', node: id })}
            >
              Fake the sync
            </Button>
          )}
        </InspectorButtonRow>
      )}
      <Writing node={node} servers={servers} />
    </InspectorSection>
  );
};
