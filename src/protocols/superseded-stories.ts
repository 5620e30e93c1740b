/** Stories that a corrected one has replaced. Links and homework cite them, so each still opens its released run. */
const SUPERSEDED: readonly string[] = ['failure-detectors/eventually-perfect'];

/** Returns the stories of a protocol that lists and Search offer. */
export const listedStories = <Story extends { readonly id: string }>(
  protocolId: string,
  stories: readonly Story[],
): readonly Story[] => stories.filter(({ id }) => !SUPERSEDED.includes(`${protocolId}/${id}`));
