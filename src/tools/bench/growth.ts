import { protocols } from '../../protocols/index.ts';
import { Monitoring } from '../../sim/monitoring.ts';
import type { Protocol } from '../../sim/protocol.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { type Micros, seconds } from '../../sim/time.ts';
import { World } from '../../sim/world/world.ts';

/** The CPU time of a protocol's playground with all monitors, for 6 and for 60 virtual minutes. */
export interface Growth {
  readonly title: string;
  readonly shortMillis: number;
  readonly longMillis: number;
}

const SHORT_MICROS = seconds(360);

const cpuMillis = (protocol: Protocol, playground: Scenario, untilMicros: Micros): number => {
  const scenario = { ...playground, untilMicros };
  const start = process.cpuUsage();
  const monitoring = new Monitoring(protocol, scenario);
  new World(protocol, scenario, { onRecord: (record) => monitoring.observe(record) }).advanceTo(
    untilMicros,
  );
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1_000;
};

/** Measures how each protocol's cost grows with run length. */
export const measureGrowth = async (): Promise<readonly Growth[]> => {
  const rows: Growth[] = [];
  for (const { title, load } of protocols) {
    const protocol = await load();
    const playground = protocol.scenarios[0]?.scenario;
    if (playground === undefined) continue;
    // Compilation would inflate the short run and flatter the ratio.
    cpuMillis(protocol, playground, SHORT_MICROS);
    const shortMillis = cpuMillis(protocol, playground, SHORT_MICROS);
    rows.push({
      title,
      shortMillis,
      longMillis: cpuMillis(protocol, playground, 10 * SHORT_MICROS),
    });
  }
  return rows;
};
