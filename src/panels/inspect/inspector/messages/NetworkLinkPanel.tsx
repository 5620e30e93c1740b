import { linkMenuActions } from '../../../../session/actions/stage-menus.ts';
import { formatDuration } from '../../../../session/text/format.ts';
import { fieldRows } from '../../../../session/variables/field-rows.ts';
import { linkConditionOf } from '../../../../sim/scenario/link-condition.ts';
import { linkFaultChoices } from '../../../common/setting-choices.ts';
import { FieldsBox } from '../../variables/FieldsBox.tsx';
import { InspectorButtonRow } from '../InspectorButtonRow.tsx';
import { InspectorFrame } from '../InspectorFrame.tsx';
import { NetworkLinkForm, type NetworkLinkProps } from './NetworkLinkForm.tsx';

/** The link's status, indexed by how many of its two directions are cut. */
const STATUSES = ['connected', 'cut one way', 'cut both ways'] as const;

const Direction = ({ run, from, to }: NetworkLinkProps) => {
  const { protocol, world } = run;
  const { settings } = linkConditionOf(run.world, from, to);
  const fields = [
    {
      name: 'latency',
      value: [...new Set(settings.latencyMicros)].map((each) => formatDuration(each)).join(' to '),
    },
    ...linkFaultChoices
      .filter(({ name }) => name === 'loss' || settings[name] > 0)
      .map(({ label, name }) => ({
        name: label.toLowerCase(),
        value: `${Number((100 * settings[name]).toPrecision(3))}%`,
      })),
    {
      name: 'in flight',
      value: world.messages().filter((each) => each.from === from && each.to === to).length,
    },
  ];
  return (
    <FieldsBox
      title={`${from} → ${to}${world.isCut(from, to) ? ' is cut' : ''}`}
      rows={fieldRows(protocol, fields)}
    />
  );
};

/** The panel of a selected link. It shows the settings of both directions, with buttons that inject faults. */
export const NetworkLinkPanel = ({ run, from, to }: NetworkLinkProps) => {
  const directions = [
    { from, to },
    { from: to, to: from },
  ];
  const status = STATUSES[directions.filter((ends) => run.world.isCut(ends.from, ends.to)).length];
  return (
    <InspectorFrame
      title={`${from} – ${to}`}
      about={status}
      pages={{
        'Change the settings': directions.map((ends) => (
          <NetworkLinkForm key={ends.from} run={run} {...ends} />
        )),
      }}
    >
      <InspectorButtonRow
        label={`Actions for the link ${from} – ${to}`}
        buttons={linkMenuActions(run, from, to)}
      />
      {directions.map((ends) => (
        <Direction key={ends.from} run={run} {...ends} />
      ))}
      <p className="unseen" data-spoken>
        The link between {from} and {to} is {status}.
      </p>
    </InspectorFrame>
  );
};
