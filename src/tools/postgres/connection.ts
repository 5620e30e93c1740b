import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

/** The rows of a statement, and its SQLSTATE. */
export interface StatementResult {
  readonly rows: readonly string[];
  readonly state: string;
}

/** One `psql` process. Its statements run in order, and may wait for locks. */
export interface Connection {
  readonly query: (statement: string) => Promise<StatementResult>;
  readonly close: () => void;
}

const END = 'end of statement ';

/** Connects to the server on a loopback port, as the user and to the database that `psql` chooses. */
export const connect = (port: number): Connection => {
  const psql = spawn('psql', ['-XAtq', '-h', '127.0.0.1', '-p', `${port}`], {
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  psql.stdin.on('error', () => {}); // `query` reports a lost connection
  psql.on('error', () => psql.stdout.push(null));
  const lines = createInterface(psql.stdout)[Symbol.asyncIterator]();
  return {
    query: async (statement) => {
      psql.stdin.write(`${statement};\n\\echo ${END}:SQLSTATE\n`);
      const rows: string[] = [];
      for (let line = await lines.next(); !line.done; line = await lines.next()) {
        if (line.value.startsWith(END)) return { rows, state: line.value.slice(END.length) };
        rows.push(line.value);
      }
      throw new Error(`psql is missing, or cannot connect to port ${port}.`);
    },
    close: () => psql.stdin.end(),
  };
};
