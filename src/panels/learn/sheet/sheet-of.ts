import { sheets } from 'virtual:sheets';
import type { RevisionSheet } from '../../../course/sheets/sheet.ts';
import type { CatalogueProtocol } from '../../../protocols/catalogue-entry.ts';
import { isBuiltIn } from '../../common/catalogue.ts';

/** Returns a protocol's sheet. A user's protocol has none, even if it takes the ID of a built-in one. */
export const revisionSheetOf = (protocol: CatalogueProtocol): RevisionSheet | undefined =>
  isBuiltIn(protocol) ? sheets.get(protocol.id) : undefined;
