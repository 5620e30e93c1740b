import { nanosIn } from '../../text/time.ts';

/** The roles of a column. `steps` holds the operations of the process or transaction in its heading. */
export const ROLES = [
  'steps',
  'time',
  'process',
  'operation',
  'key',
  'value',
  'result',
  'status',
  'start',
  'end',
  'duration',
  'note',
] as const;
export type HeadingRole = (typeof ROLES)[number];

/** The heading of a column that numbers the rows. */
export const COUNTER =
  /^(?:#|steps?|slot|(?:s|sl|sr|step|serial) ?(?:no|number|#)|no|nr|n|order|seq|sequence|line|row)$/;

const HEADINGS: readonly (readonly [HeadingRole, RegExp])[] = [
  [
    'process',
    /^(?:process(?:or|es)?|proc|p(?=id)|t(?=id)|clients?|thread|node|session|who|user|actor|transactions?|trans|txn?|xact)(?: ?(?:id|name|no))?$/,
  ],
  [
    'operation',
    /^(?:operations?|ops?|event|actions?|call|request|method|type|f|instruction|statement|command|sql|query|r\/w)(?: type)?$/,
  ],
  [
    'key',
    /^(?:key|register|variable|var|(?:data )?(?:object|item)|data|location|address|element)$/,
  ],
  ['value', /^(?:value|val|arguments?|args?|input|value written|written value)$/],
  [
    'result',
    /^(?:result|ret|returns?|returned|(?:return|returned|read) value|value (?:read|returned)|output|reply)$/,
  ],
  ['status', /^(?:status|outcome|ok|success|succeeded)$/],
  [
    'start',
    /^(?:(?:t|time) ?)?(?:start(?:ed|s)?|begin|from|inv|invo(?:ked?|cation)|(?:request )?(?:sent|issued)|called|(?:call|request)(?= ))(?: ?(?:time|at|ts))?$/,
  ],
  [
    'end',
    /^(?:(?:t|time) ?)?(?:end(?:ed|s)?|finish(?:ed)?|stop|to|resp?|response|responded|(?:reply|response|ack) received|(?:received|replied|reply)(?= )|complet(?:ed?|ion)|return(?:ed|s)?(?= ))(?: ?(?:time|at|ts))?$/,
  ],
  ['duration', /^(?:duration|latency|elapsed)$/],
  ['time', /^(?:(?:real )?time(?: ?(?:stamp|step|slot|interval))?|t|interval|when|tick)$/],
  ['time', COUNTER],
  [
    'note',
    /^(?:(?:op |operation |request )?id|index|region|site|zone|dc|data ?cent(?:er|re)|leader|term|served by|server|replica|host|why|reason|meaning|stored value|effect|label|what happens)$|\b(?:notes?|comments?|commentary|remarks?|explanation|description|details|annotations?|observations?|manager|lock table|locks held)\b/,
  ],
];

/** Splits a heading such as `start_ms` or `Time (s)` into its words, in lower case, and its unit. */
export const parseHeading = (heading: string): { readonly name: string; readonly unit: string } => {
  const words =
    heading
      .slice(0, 80)
      .replace(/(?<=[a-z])(?=[A-Z])/g, ' ')
      .toLowerCase()
      .replace(/\((\p{L}+)\)/u, (all, word: string) => (nanosIn(word) === undefined ? '' : all))
      .match(/r\/w|[\p{L}\p{N}#]+/gu) ?? [];
  const last = words.at(-1) ?? '';
  const unit = words.length > 1 && nanosIn(last) !== undefined ? last : '';
  return { name: (unit === '' ? words : words.slice(0, -1)).join(' ').replace(/ in$/, ''), unit };
};

/** Returns the role that a heading usually names, if any. */
export const roleOfHeading = (heading: string): HeadingRole | undefined => {
  const { name } = parseHeading(heading);
  return HEADINGS.find(([, pattern]) => pattern.test(name))?.[0];
};

/** Returns whether these are the headings of a table with one operation in each row, even if one is missing. */
export const isListHeading = (headings: readonly string[]): boolean => {
  if (headings.length < 2 || headings.length > 100) return false;
  const named = headings.filter((each) => ![undefined, 'note'].includes(roleOfHeading(each)));
  if (new Set(named).size < named.length) return false;
  const roles = new Set(named.map(roleOfHeading));
  if (roles.has('process'))
    return (
      roles.size > (roles.has('time') && !roles.has('operation') ? 2 : 1) ||
      named.some((each) => /^step$/i.test(each))
    );
  return (
    roles.has('operation') &&
    roles.size > 1 &&
    2 * named.length > headings.length &&
    !headings.some((each) => /\d/.test(each))
  );
};
