/** Returns the protocol ID that a file declares, even if the file has mistakes, or null. */
export const declaredProtocolIdOf = (source: string): string | null => {
  const definition = source.slice(Math.max(0, source.search(/defineProtocol\s*[<(]/)));
  const declared =
    /\bconst id\s*=\s*['"`]([\w-]{1,60})['"`]/.exec(source) ??
    /\bid\s*:\s*['"`]([\w-]{1,60})['"`]/.exec(definition);
  return declared?.[1] ?? null;
};

/** Returns the name under which code is listed and downloaded. */
export const codeFileNameOf = (source: string): string =>
  `${declaredProtocolIdOf(source) ?? 'protocol'}.ts`;
