import { useState } from 'react';
import { useContextSession } from '../../../../session/store.ts';
import { formatTime } from '../../../../session/text/format.ts';
import { milliseconds } from '../../../../sim/data/time.ts';
import type { NodeView } from '../../../../sim/protocol/world-view.ts';
import { Button } from '../../../../ui/Button.tsx';
import { Field } from '../../../../ui/Field.tsx';
import { NumberField } from '../../../../ui/NumberField.tsx';
import { Select } from '../../../../ui/Select.tsx';
import { InspectorButtonRow } from '../InspectorButtonRow.tsx';
import { InspectorSection } from '../InspectorSection.tsx';

const LONGEST_JUMP_MILLIS = 3_600_000;

const rates = [0.1, 0.5, 0.9, 1, 1.1, 1.5, 2, 10];

/** A node's local clock, with controls for drift and jumps. */
export const NodeClockControls = ({ node }: { readonly node: NodeView }) => {
  const session = useContextSession();
  const { id, clockRate, localMicros } = node;
  const [jumpMillis, setJumpMillis] = useState(100);
  const jump = (millis: number) => (): void =>
    void session.intervene({ kind: 'jumpClock', node: id, byMicros: milliseconds(millis) });
  const choices = [...new Set([...rates, clockRate])]
    .sort((one, other) => one - other)
    .map((rate) => ({ value: String(rate), label: `${rate}×` }));
  return (
    <InspectorSection title="Clock" aside={`shows ${formatTime(localMicros)}`}>
      <Field label="Rate">
        <Select
          label={`Clock rate of ${id}`}
          choices={choices}
          value={String(clockRate)}
          onChange={(rate) => session.intervene({ kind: 'setClock', node: id, rate: Number(rate) })}
        />
      </Field>
      <Field label="Jump by">
        <NumberField
          label={`Jump of ${id}’s clock`}
          unit="ms"
          minimum={0.001}
          maximum={LONGEST_JUMP_MILLIS}
          value={jumpMillis}
          onChange={setJumpMillis}
        />
      </Field>
      <InspectorButtonRow label={`Set the clock of ${id}`}>
        <Button onClick={jump(-jumpMillis)}>Jump back</Button>
        <Button onClick={jump(jumpMillis)}>Jump forward</Button>
      </InspectorButtonRow>
    </InspectorSection>
  );
};
