import { linkSettingsOf } from '../../../../session/network/link-settings.ts';
import { useOwnSession } from '../../../../session/store.ts';
import type { NodeId } from '../../../../sim/data/identifiers.ts';
import type { Run } from '../../../../sim/run/run.ts';
import type { LinkSettings } from '../../../../sim/scenario/intervention.ts';
import { Button } from '../../../../ui/Button.tsx';
import { Field } from '../../../../ui/Field.tsx';
import { Select } from '../../../../ui/Select.tsx';
import { latencyDistributions, linkFaults } from '../../../common/setting-choices.ts';
import { PercentField, SettingsForm } from '../cluster/SettingsForm.tsx';
import { Actions, Panel } from '../Panel.tsx';
import { Section } from '../Section.tsx';
import styles from './LinkInspector.module.css';

interface LinkInspectorProps {
  readonly run: Run;
  readonly from: NodeId;
  readonly to: NodeId;
}

/** The state and settings of both directions of a link. */
export const LinkInspector = ({ run, from, to }: LinkInspectorProps) => {
  const session = useOwnSession();
  const { world } = run;
  const directions = [
    { from, to },
    { from: to, to: from },
  ];
  const isCut = directions.map((direction) => world.isCut(direction.from, direction.to));
  const isWhole = isCut.every((cut) => !cut);
  return (
    <Panel title={`${from} – ${to}`} about={cutText(isCut)}>
      <Actions label={`Actions for the link between ${from} and ${to}`}>
        <Button
          onClick={() =>
            session.interveneAll(
              directions
                .filter((_, place) => isWhole || isCut[place])
                .map((direction) => ({ kind: isWhole ? 'cut' : 'mend', ...direction })),
            )
          }
        >
          {isWhole ? 'Cut both ways' : 'Heal'}
        </Button>
      </Actions>
      {directions.map((direction) => (
        <Direction key={`${direction.from} ${direction.to}`} run={run} {...direction} />
      ))}
    </Panel>
  );
};

const cutText = ([there, back]: readonly boolean[]): string => {
  if (there && back) return 'is cut both ways';
  return there || back ? 'is cut one way' : 'is connected';
};

const Direction = ({ run, from, to }: LinkInspectorProps) => {
  const session = useOwnSession();
  const { world } = run;
  const isCut = world.isCut(from, to);
  const settings: Required<LinkSettings> = { spread: 'even', ...linkSettingsOf(run, from, to) };
  const whose = `${from} to ${to}`;
  const onWay = world
    .messages()
    .filter((message) => message.from === from && message.to === to).length;
  return (
    <Section
      title={`${from} → ${to}`}
      aside={
        <span className={styles['aside']}>
          {isCut ? 'cut' : `${onWay} in flight`}
          <Button
            onClick={() => session.intervene({ kind: isCut ? 'mend' : 'cut', from, to })}
            aria-label={`${isCut ? 'Heal' : 'Cut'} ${from} to ${to}`}
          >
            {isCut ? 'Heal' : 'Cut'}
          </Button>
        </span>
      }
    >
      <SettingsForm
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
            {linkFaults.map(({ name, label }) => (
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
      </SettingsForm>
    </Section>
  );
};
