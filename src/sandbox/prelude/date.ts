/* A server's `Date`. Its time zone is UTC, whatever that of the computer is. */

const EngineDate = Date;

const HAS_ZONE = /^\d{4}(-\d\d){0,2}$|\dZ$|GMT|UTC|:\d\d(\.\d+)? ?[+-]\d\d:?\d\d$/i;

const parse = (text: string): number =>
  EngineDate.parse(HAS_ZONE.test(text) ? text : text + (/\dT\d/.test(text) ? 'Z' : ' UTC'));

const toMillis = (args: readonly unknown[]): unknown => {
  if (args.length > 1) return EngineDate.UTC(...(args as [number]));
  return typeof args[0] === 'string' ? parse(args[0]) : args[0];
};

/** Returns a method that reorders the parts of a text such as "Thu, 01 Jan 1970 00:00:00 GMT". */
const formatAs = (pattern: string) =>
  function format(this: Date): string {
    return this.toUTCString().replace(/(\w+), (\d+) (\w+) (\S+) (\S+) GMT/, pattern);
  };

/** The methods that would use the computer's time zone. */
const UTC_METHODS = {
  ...Object.fromEntries(
    Object.getOwnPropertyNames(EngineDate.prototype)
      .filter((name) => /^[gs]etUTC/.test(name))
      .map((name) => [name.replace('UTC', ''), Reflect.get(EngineDate.prototype, name)]),
  ),
  getTimezoneOffset: () => 0,
  toDateString: formatAs('$1 $3 $2 $4'),
  toTimeString: formatAs('$5 GMT+0000'),
  toString: formatAs('$1 $3 $2 $4 $5 GMT+0000'),
};

/** Returns a `Date` constructor that reads its time from `now`, in milliseconds. */
export const createDate = (now: () => number): object => {
  function ServerDate(...args: readonly unknown[]): unknown {
    if (new.target === undefined) return UTC_METHODS.toString.call(new EngineDate(now()));
    return Reflect.construct(EngineDate, [args.length > 0 ? toMillis(args) : now()], new.target);
  }
  ServerDate.prototype = Object.setPrototypeOf(
    { ...UTC_METHODS, constructor: ServerDate },
    EngineDate.prototype,
  );
  return Object.assign(ServerDate, { now, parse, UTC: EngineDate.UTC });
};
