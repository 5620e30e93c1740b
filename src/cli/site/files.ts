import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { CUSTOM_SITE_ID, type CustomSite } from '../../sandbox/native/site.ts';
import { UsageError } from '../command.ts';
import type { CustomProtocols } from '../custom/load.ts';
import { contentHash } from '../output/write-folder.ts';
import { packageRoot } from '../package-info.ts';
import { describeProtocol } from './describe-protocol.ts';

/** File contents by their path in the site. */
export type SiteFiles = ReadonlyMap<string, string | Uint8Array>;

/** The files that add custom protocols to the built site, and the path of their script. */
export interface Overlay {
  readonly url: string;
  readonly site: CustomSite;
  readonly files: SiteFiles;
}

/** Returns the folder of the built site, which ships with the package. */
export const builtSiteFolder = (): string => {
  const folder = join(packageRoot, 'dist');
  if (existsSync(join(folder, 'index.html'))) return folder;
  throw new UsageError('The site has not been built. Run "npm run build" in the checkout first.');
};

/** Reads every file of the built site. */
export const readBuiltSite = (): SiteFiles => {
  const folder = builtSiteFolder();
  return new Map(
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => statSync(join(folder, path)).isFile())
      .map((path) => [path.replaceAll('\\', '/'), readFileSync(join(folder, path))]),
  );
};

/** Creates the overlay for custom protocols. With `statusUrl` it reloads on save and has a source map. */
export const createOverlay = async (
  { code, protocols, sourceMap }: CustomProtocols,
  statusUrl?: string,
): Promise<Overlay> => {
  const read = (path: string): string => readFileSync(join(builtSiteFolder(), path), 'utf8');
  const mapComment = statusUrl
    ? `//# sourceMappingURL=data:application/json;base64,${Buffer.from(sourceMap).toString('base64')}`
    : '';
  const script = `export default ${code}\n${mapComment}`;
  const url = `assets/custom-${contentHash(script)}.js`;
  const catalogue = await Promise.all(protocols.map(describeProtocol));
  const site: CustomSite = { url, catalogue, ...(statusUrl && { statusUrl }) };
  const json = JSON.stringify(site).replaceAll('<', '\\u003c');
  const html = read('index.html').replace(
    '</head>',
    () => `<script type="application/json" id="${CUSTOM_SITE_ID}">${json}</script></head>`,
  );
  const serviceWorker = `self.customProtocolsUrl = "${url}";\n${read('sw.js')}`;
  return {
    url,
    site,
    files: new Map([
      [url, script],
      ['index.html', html],
      ['sw.js', serviceWorker],
    ]),
  };
};
