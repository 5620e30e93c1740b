import { formatCount, formatList } from '../../../../kit/presentation/words.ts';
import { useContextSession } from '../../../../session/store.ts';
import { wordsOf } from '../../../../session/text/format.ts';
import type { NodeId } from '../../../../sim/data/identifiers.ts';
import { behaviourNames } from '../../../../sim/protocol/parts/byzantine.ts';
import type { NodeView } from '../../../../sim/protocol/world-view.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { parametersOf } from '../../../../sim/world/nodes.ts';
import { Button } from '../../../../ui/Button.tsx';
import { Field } from '../../../../ui/Field.tsx';
import { Select } from '../../../../ui/Select.tsx';
import { InspectorButtonRow } from '../InspectorButtonRow.tsx';
import { InspectorSection } from '../InspectorSection.tsx';

interface ByzantineControlsProps {
  readonly run: Run;
  readonly node: NodeView;
}

/** Sets a server's Byzantine behaviour and its targets, if the protocol has such behaviours. */
export const ByzantineControls = ({ run, node }: ByzantineControlsProps) => {
  const session = useContextSession();
  const { protocol, scenario, world } = run;
  const { behaviour, deceived, id } = node;
  const names = behaviourNames(protocol);
  if (names.length === 0) return null;
  const servers = world.nodeIds.filter((each) => world.node(each).kind === 'server');
  const traitors = servers.filter((each) => world.node(each).behaviour !== null);
  const tolerated = protocol.tolerates?.(servers.length, parametersOf(protocol, scenario));
  const what = behaviour === null ? undefined : protocol.behaviours?.[behaviour];
  const others = servers.filter((each) => each !== id);
  const aimAt = (towards: readonly NodeId[]) =>
    session.intervene({
      // Deselecting the last target makes the server honest.
      kind: 'betray',
      node: id,
      behaviour: towards.length === 0 ? null : behaviour,
      ...(towards.length === 0 || towards.length === others.length ? {} : { towards }),
    });
  return (
    <InspectorSection
      title="Byzantine fault"
      aside={`${formatCount(traitors.length, 'faulty server')}${tolerated === undefined ? '' : `, tolerates ${tolerated}`}`}
    >
      <Field
        label="Behaviour"
        explanation={
          behaviour === null ? undefined : `It ${what?.does ?? protocol.modes?.[behaviour]}.`
        }
      >
        <Select
          label={`Behaviour of ${id}`}
          choices={[
            { value: '', label: 'honest' },
            ...names.map((value) => ({ value, label: wordsOf(value) })),
          ]}
          value={behaviour ?? ''}
          onChange={(name) =>
            session.intervene({ kind: 'betray', node: id, behaviour: name === '' ? null : name })
          }
        />
      </Field>
      {what !== undefined && (
        <Field
          label="Targets"
          explanation={
            deceived === null ? undefined : `It misbehaves only towards ${formatList(deceived)}.`
          }
        >
          <InspectorButtonRow label={`Targets of ${id}`}>
            {others.map((other) => {
              const isDeceived = deceived?.includes(other) ?? true;
              const rest = (deceived ?? others).filter((each) => each !== other);
              return (
                <Button
                  key={other}
                  variant={isDeceived ? 'strong' : 'plain'}
                  aria-pressed={isDeceived}
                  onClick={() => aimAt(isDeceived ? rest : [...rest, other])}
                >
                  {other}
                </Button>
              );
            })}
          </InspectorButtonRow>
        </Field>
      )}
    </InspectorSection>
  );
};
