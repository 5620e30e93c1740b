/** Formats a number so that it parses back exactly, including negative zero. */
export const numberText = (value: number): string => (Object.is(value, -0) ? '-0' : String(value));
