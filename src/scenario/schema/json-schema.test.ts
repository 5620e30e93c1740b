import { toJsonSchema } from '@valibot/to-json-schema';
import * as v from 'valibot';
import { expect, it } from 'vitest';
import {
  caption,
  deed,
  intervention,
  linkSettings,
  message,
  micros,
  node,
  operation,
  pointer,
  prediction,
  range,
  scenarioEntries,
  someNode,
  workload,
} from './schema.ts';
import { CURRENT_VERSION } from './versions.ts';

/** The parts that get a named definition in the published JSON Schema. */
const scenarioParts = {
  micros,
  microsRange: range,
  node,
  nodeOrSelector: someNode,
  message,
  operation,
  linkSettings,
  intervention,
  workload,
  prediction,
  pointer,
  deed,
  caption,
};

const descriptions: Readonly<Record<keyof typeof fileEntries, string>> = {
  $schema: 'The address of this JSON Schema, for editors.',
  version: 'The version of the scenario format.',
  protocol: 'The id of the protocol, such as raft.',
  title: 'The scenario title.',
  seed: 'The seed for all randomness in the run.',
  nodes: 'The number of servers, named n1, n2, and so on.',
  clients: 'The clients c1, c2, and so on, each with its workload.',
  clientSettings: 'Client timeout and retry settings. Omitted fields use their defaults.',
  parameters: "The protocol's parameters that differ from their defaults.",
  rulesOff: 'The IDs of the disabled protocol rules.',
  rulesOffFromMicros:
    'The time from which those rules are disabled, in microseconds. By default 0.',
  network: 'The initial settings of every link. Omitted fields use their defaults.',
  diskMicros: 'How long a disk write takes, in microseconds.',
  diskSettings: 'Disk settings for individual nodes.',
  costs: 'CPU time and bandwidth that servers spend on messages. Without it, work takes no time.',
  engineRevision: 'The revision of the engine: 2, or 1 for the runs of Quorate 1.2 and earlier.',
  jitterMicros: 'Timer jitter: how late a timer fires, in microseconds.',
  regions: 'Regions of nearby nodes, and the latencies between regions.',
  disks: "The initial disk contents of each node, in the protocol's own format.",
  script: 'Faults and client operations, in chronological order.',
  untilMicros: 'When the run ends, in microseconds of virtual time.',
  captions:
    'Timed story captions. Each can ask a question, highlight an element or wait for a user action.',
  afterwards: 'A suggestion shown when the story ends.',
  expectations: 'The expected verdicts at the end of the run.',
  expectedValues: 'The expected answers to questions about the run, such as the value of a read.',
  positions: 'Node positions, as fractions of the width and height of the stage.',
};

const fileEntries = {
  $schema: v.exactOptional(v.string()),
  version: v.literal(CURRENT_VERSION),
  ...scenarioEntries,
};

it('public/scenario.schema.json is the schema of a scenario file (vitest -u writes it)', async () => {
  const { $schema, properties, ...schema } = toJsonSchema(v.strictObject(fileEntries), {
    target: 'draft-2020-12',
    typeMode: 'output',
    definitions: scenarioParts,
    // The guard only distinguishes arrays from objects, which JSON Schema does natively.
    ignoreActions: ['guard'],
  });
  const described = Object.fromEntries(
    Object.entries(properties ?? {}).map(([key, property]) => [
      key,
      // The properties are those of fileEntries, and only a boolean schema is no object.
      { description: descriptions[key as keyof typeof fileEntries], ...(property as object) },
    ]),
  );
  const published = {
    $schema,
    title: 'Quorate scenario',
    description: 'All the inputs that determine a run. Times are whole microseconds.',
    ...schema,
    properties: described,
  };
  await expect(`${JSON.stringify(published, null, 2)}\n`).toMatchFileSnapshot(
    '../../../public/scenario.schema.json',
  );
});
