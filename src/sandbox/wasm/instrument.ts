import { Reader, signed, unsigned, Writer } from './wasm-bytes.ts';

/*
 * Rewrites a WebAssembly module so that its host can count its work and undo its writes:
 *
 * - Every loop iteration, and every 16 bytes copied or filled, takes one unit from the exported global `fuel`.
 *   The module traps when none is left, even inside a built-in function of the interpreter.
 * - Every write sets the byte for its page in a map at the top of the memory, whose size becomes fixed.
 *
 * An instruction that is not known here is refused, so no write can escape the map. `meter` only counts.
 */

/** The size of a page of the map, as a power of two. */
export const PAGE_BITS = 10;

/** The size of the memory. */
export const MEMORY_BYTES = 96 * 2 ** 20;

/** The address of the map of written pages. */
export const MAP_ADDRESS = MEMORY_BYTES - (MEMORY_BYTES >> PAGE_BITS);

const SECTION = { type: 1, import: 2, function: 3, memory: 5, global: 6, export: 7, code: 10 };
const [I32, I64, F32, F64] = [0x7f, 0x7e, 0x7d, 0x7c] as const;
const [UNREACHABLE, LOOP, IF, END, BR_TABLE, TYPED_SELECT, PREFIX] = [
  0, 3, 4, 0xb, 0xe, 0x1c, 0xfc,
];
const [LOCAL_GET, LOCAL_SET, LOCAL_TEE, GLOBAL_GET, GLOBAL_SET] = [0x20, 0x21, 0x22, 0x23, 0x24];
const [FIRST_STORE, STORE_BYTE, CONST, F32_CONST, F64_CONST] = [0x36, 0x3a, 0x41, 0x43, 0x44];
const [LESS, ADD, SUBTRACT, SHIFT_RIGHT, NO_RESULT] = [0x48, 0x6a, 0x6b, 0x76, 0x40];
const [MEMORY_COPY, MEMORY_FILL] = [10, 11];
const HAS_MAXIMUM = 1;

/** The added locals: an address, a length, and then a stored value of each type. */
const SCRATCH = [I32, I32, I32, I64, F32, F64];

/** For each store instruction, the index in `SCRATCH` of its value's type. */
const STORED = [2, 3, 4, 5, 2, 2, 3, 3, 3];

const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, index) => first + index);

/** The opcodes whose operands are zero, one and two integers. */
const BY_OPERANDS = [
  [0x00, 0x01, 0x05, 0x0b, 0x0f, 0x19, 0x1a, 0x1b, ...range(0x45, 0xc4), 0xd1],
  [
    0x02,
    0x04,
    ...range(0x06, 0x09),
    0x0c,
    0x0d,
    0x10,
    0x12,
    0x18,
    ...range(0x20, 0x26),
    ...range(0x3f, 0x42),
    0xd0,
    0xd2,
  ],
  [0x11, 0x13, ...range(0x28, 0x35)],
];
const OPERANDS = range(0, 0xff).map((code) => BY_OPERANDS.findIndex((list) => list.includes(code)));

/** The operands of the instructions after `PREFIX`. `memory.init` is left out, because it writes. */
const PREFIXED_OPERANDS = [0, 0, 0, 0, 0, 0, 0, 0, -1, 1, 2, 1, 2, 1, 2, 1, 1, 1];

const skipIntegers = (reader: Reader, count: number | undefined, opcode: number): void => {
  if (count === undefined || count < 0)
    throw new Error(`The interpreter has the unknown instruction 0x${opcode.toString(16)}.`);
  for (let index = 0; index < count; index++) reader.integer();
};

const skipOperands = (reader: Reader, opcode: number): void => {
  if (opcode === F32_CONST) reader.offset += 4;
  else if (opcode === F64_CONST) reader.offset += 8;
  else if (opcode === BR_TABLE) skipIntegers(reader, reader.integer() + 1, opcode);
  else if (opcode === TYPED_SELECT) reader.sized();
  else skipIntegers(reader, OPERANDS[opcode], opcode);
};

/** Returns the code that takes an amount from the fuel. */
const burn = (fuel: readonly number[], amount: readonly number[]): number[] => [
  ...[GLOBAL_GET, ...fuel, ...amount, SUBTRACT, GLOBAL_SET, ...fuel],
  ...[GLOBAL_GET, ...fuel, CONST, 0, LESS, IF, NO_RESULT, UNREACHABLE, END],
];

const TO_PAGE = [CONST, PAGE_BITS, SHIFT_RIGHT];
const MARK = [...TO_PAGE, CONST, 1, STORE_BYTE, 0, ...unsigned(MAP_ADDRESS)];

/** Returns the code that surrounds the instructions of a function whose added locals start at an index. */
const additionsFor = (firstLocal: number, fuel: readonly number[], marks: boolean) => {
  const local = (opcode: number, index: number) => [opcode, ...unsigned(firstLocal + index)];
  const [address, length] = [local(LOCAL_GET, 0), local(LOCAL_GET, 1)];
  const markRange = [
    ...[...address, ...TO_PAGE, CONST, ...signed(MAP_ADDRESS), ADD, CONST, 1],
    ...[...address, ...length, ADD, ...TO_PAGE, ...address, ...TO_PAGE, SUBTRACT, CONST, 1, ADD],
    ...[PREFIX, MEMORY_FILL, 0],
  ];
  return {
    marks,
    address,
    beforeStore: SCRATCH.map((_, value) =>
      [local(LOCAL_SET, value), local(LOCAL_TEE, 0), local(LOCAL_GET, value)].flat(),
    ),
    beforeRange: [
      local(LOCAL_SET, 1),
      local(LOCAL_SET, 2),
      local(LOCAL_TEE, 0),
      local(LOCAL_GET, 2),
      length,
    ].flat(),
    afterRange: [...(marks ? markRange : []), ...burn(fuel, [...length, CONST, 4, SHIFT_RIGHT])],
  };
};

type Additions = ReturnType<typeof additionsFor>;

const instrumentInstructions = (
  reader: Reader,
  out: Writer,
  added: Additions,
  tick: readonly number[],
): void => {
  let copied = reader.offset;
  const copyUpTo = (end: number, addition: readonly number[]): void => {
    out.write(reader.bytes, copied, end);
    out.write(addition);
    copied = end;
  };
  while (!reader.isDone) {
    const start = reader.offset;
    const opcode = reader.byte();
    const stored = opcode >= FIRST_STORE && opcode < FIRST_STORE + STORED.length;
    if (stored) {
      reader.integer();
      const offset = reader.integer();
      if (!added.marks) continue;
      copyUpTo(start, added.beforeStore[STORED[opcode - FIRST_STORE] ?? 0] ?? []);
      copyUpTo(reader.offset, added.address);
      if (offset > 0) out.write([CONST].concat(signed(offset), ADD));
      out.write(MARK);
    } else if (opcode === LOOP) {
      reader.integer();
      copyUpTo(reader.offset, tick);
    } else if (opcode === PREFIX) {
      const second = reader.integer();
      skipIntegers(reader, PREFIXED_OPERANDS[second], opcode);
      if (second !== MEMORY_COPY && second !== MEMORY_FILL) continue;
      copyUpTo(start, added.beforeRange);
      copyUpTo(reader.offset, added.afterRange);
    } else skipOperands(reader, opcode);
  }
  copyUpTo(reader.offset, []);
};

const instrumentCode = (
  section: Uint8Array,
  parameters: readonly number[],
  fuel: readonly number[],
  marks: boolean,
): Uint8Array => {
  const [bodies, code, body] = [new Reader(section), new Writer(), new Writer()];
  const tick = burn(fuel, [CONST, 1]);
  const additions = new Map<number, Additions>();
  code.write(unsigned(bodies.integer()));
  for (const parameterCount of parameters) {
    const reader = new Reader(bodies.sized());
    const locals = reader.vector(() => [reader.integer(), reader.byte()] as const);
    const firstLocal = locals.reduce((sum, [count]) => sum + count, parameterCount);
    const added = additions.get(firstLocal) ?? additionsFor(firstLocal, fuel, marks);
    additions.set(firstLocal, added);
    body.length = 0;
    body.write(unsigned(locals.length + SCRATCH.length));
    for (const [count, type] of locals) body.write([...unsigned(count), type]);
    for (const type of SCRATCH) body.write([1, type]);
    instrumentInstructions(reader, body, added, tick);
    code.sized(body.bytes);
  }
  return code.bytes;
};

/** Returns a section that is a vector, with more items. */
const appended = (section: Uint8Array, ...items: readonly (readonly number[])[]): Uint8Array => {
  const [reader, out] = [new Reader(section), new Writer()];
  out.write(unsigned(reader.integer() + items.length));
  out.write(section, reader.offset);
  out.write(items.flat());
  return out.bytes;
};

const exportGlobal = (name: string, index: readonly number[]): number[] => [
  name.length,
  ...new TextEncoder().encode(name),
  3,
  ...index,
];

const rewriteModule = (module: Uint8Array, marks: boolean): Uint8Array<ArrayBuffer> => {
  const file = new Reader(module.subarray(8));
  const sections: (readonly [id: number, content: Uint8Array])[] = [];
  while (!file.isDone) sections.push([file.byte(), file.sized()]);
  const open = (wanted: number): Reader =>
    new Reader(sections.find(([id]) => id === wanted)?.[1] ?? Uint8Array.of(0));

  const [types, functions, imports] = [
    open(SECTION.type),
    open(SECTION.function),
    open(SECTION.import),
  ];
  const signatures = types.vector(() => [types.byte(), types.sized().length, types.sized().length]);
  const parameters = functions.vector(() => signatures[functions.integer()]?.[1] ?? 0);
  const importedGlobals = imports.vector(() => {
    const [, , kind] = [imports.sized(), imports.sized(), imports.byte()];
    const isMemory = kind === 2 && !marks && imports.byte() === HAS_MAXIMUM;
    if (kind !== 0 && kind !== 3 && !isMemory)
      throw new Error('The interpreter imports a memory, table or tag.');
    skipIntegers(imports, kind === 0 ? 1 : 2, kind);
    return kind === 3;
  });
  const fuel = unsigned(importedGlobals.filter(Boolean).length + open(SECTION.global).integer());

  // Emscripten keeps the pointer of the C stack in a module's first global.
  const stackPointer = exportGlobal('stackPointer', [0]);

  const pages = unsigned(MEMORY_BYTES / 2 ** 16);
  const rewrite = (id: number, content: Uint8Array): ArrayLike<number> => {
    if (id === SECTION.memory) return [1, 1, ...pages, ...pages];
    if (id === SECTION.global)
      return appended(content, [I32, 1, CONST, ...signed(2 ** 31 - 1), END]);
    if (id === SECTION.export)
      return appended(content, exportGlobal('fuel', fuel), ...(marks ? [] : [stackPointer]));
    return id === SECTION.code ? instrumentCode(content, parameters, fuel, marks) : content;
  };
  const out = new Writer();
  out.write(module, 0, 8);
  for (const [id, content] of sections) {
    out.write([id]);
    out.sized(rewrite(id, content));
  }
  return out.bytes;
};

/** Returns a module that counts its work and marks its writes. It may import only functions and globals. */
export const instrument = (module: Uint8Array): Uint8Array<ArrayBuffer> =>
  rewriteModule(module, true);

/** Returns a module that only counts its work, and exports its `stackPointer`. It must import its memory. */
export const meter = (module: Uint8Array): Uint8Array<ArrayBuffer> => rewriteModule(module, false);
