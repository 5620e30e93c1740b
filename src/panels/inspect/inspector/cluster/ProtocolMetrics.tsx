import { useSession } from '../../../../session/store.ts';
import type { Measure } from '../../../../sim/protocol/parts/properties.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { tipAttributes } from '../../../../ui/Button.tsx';
import { useCaughtUpObserver } from '../../../common/use-history.ts';
import { InspectorSection } from '../InspectorSection.tsx';
import { NameValueList } from '../server/NameValueList.tsx';

/** Formats a metric to three significant digits. */
const measureText = ({ unit, value }: Measure): string =>
  value === null ? '–' : `${Number(value.toPrecision(3))}${unit === '' ? '' : ` ${unit}`}`;

/** The protocol's metrics up to the current moment, shown while paused. */
export const ProtocolMetrics = ({ run }: { readonly run: Run }) => {
  const stands = useSession(({ mode }) => mode === 'paused');
  const { measuring } = run.protocol;
  return stands && measuring !== undefined ? <Measured run={run} measuring={measuring} /> : null;
};

interface MeasuredProps {
  readonly run: Run;
  readonly measuring: NonNullable<Run['protocol']['measuring']>;
}

const Measured = ({ run, measuring }: MeasuredProps) => {
  const measures = useCaughtUpObserver(run, measuring)?.measures() ?? [];
  if (measures.length === 0) return null;
  return (
    <InspectorSection title="Metrics so far">
      <NameValueList
        facts={measures.map((measure) => ({
          name: measure.name,
          value: (
            <span {...tipAttributes({ tip: measure.explanation })}>{measureText(measure)}</span>
          ),
        }))}
      />
    </InspectorSection>
  );
};
