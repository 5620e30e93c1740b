import checksums from './former-bases.json' with { type: 'json' };
import stories from './retired-stories.json' with { type: 'json' };

/** Version 1 links identify a library story by a checksum of its whole text as it was then. */
export const formerBases: Readonly<Record<string, readonly string[]>> = checksums;

/** Released versions of library stories whose run has changed, with the checksums that links to them carry. */
export const retiredStories: Readonly<
  Record<string, readonly { readonly checksums: readonly string[]; readonly scenario: unknown }[]>
> = stories;
