import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { serveFolder } from './static-server.mjs';

/** Returns the status for exactly this path, which `fetch` would normalise first. */
const statusOf = (url: string, path: string, headers = {}): Promise<number | undefined> =>
  new Promise((settle, reject) => {
    const { hostname, port } = new URL(url);
    get({ hostname, port, path, headers }, (response) => {
      response.resume();
      settle(response.statusCode);
    }).on('error', reject);
  });

describe('serving a folder', () => {
  let parent: string;
  let folder: string;
  const closing: (() => Promise<void>)[] = [];

  beforeEach(() => {
    parent = mkdtempSync(join(tmpdir(), 'quorate-'));
    folder = join(parent, 'site');
    mkdirSync(folder);
    writeFileSync(join(parent, 'secret'), 'Nobody is served this.');
    writeFileSync(join(folder, 'index.html'), '<!doctype html><title>Here</title>');
    writeFileSync(join(folder, 'app.js'), 'export {};');
  });

  afterEach(async () => {
    for (const close of closing.splice(0)) await close();
    await rm(parent, { recursive: true });
  });

  async function serve(options: { port: number; exactPort?: boolean; base?: string }) {
    const server = await serveFolder({ folder, ...options });
    closing.push(server.close);
    return server;
  }

  it('answers on the loopback interface with files and their types', async () => {
    const { url } = await serve({ port: 42_170 });
    expect(url).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/$/);
    const page = await fetch(url);
    expect(await page.text()).toContain('Here');
    expect(page.headers.get('content-type')).toMatch(/^text\/html\b/);
    const script = await fetch(`${url}app.js`);
    expect(script.headers.get('content-type')).toBe('text/javascript');
  });

  it('compresses WebAssembly', async () => {
    writeFileSync(join(folder, 'runtime.wasm'), Buffer.alloc(100_000));
    const { url } = await serve({ port: 0 });
    const { headers } = await fetch(`${url}runtime.wasm`, { headers: { 'accept-encoding': 'br' } });
    expect(headers.get('content-encoding')).toBe('br');
  });

  it('redirects a link whose # was encoded', async () => {
    const { url } = await serve({ port: 0 });
    const { headers } = await fetch(`${url}%23/raft/figure-8?t=1`, { redirect: 'manual' });
    expect(headers.get('location')).toBe('/#/raft/figure-8?t=1');
  });

  it('answers 404 for a missing file and 405 for an unsupported method', async () => {
    const { url } = await serve({ port: 42_170 });
    expect((await fetch(`${url}nothing.js`)).status).toBe(404);
    expect((await fetch(url, { method: 'POST' })).status).toBe(405);
  });

  it('serves nothing outside the folder or its base path', async () => {
    const { url } = await serve({ port: 42_170, base: '/any/folder/' });
    expect(await statusOf(url, '/any/folder/app.js')).toBe(200);
    expect(await statusOf(url, '/app.js')).toBe(404);
    for (const path of ['../secret', '..%2fsecret', '%2e%2e/secret', '%', 'a%00b']) {
      expect(await statusOf(url, `/any/folder/${path}`), path).toBeGreaterThanOrEqual(400);
    }
  });

  it('answers only to local host names', async () => {
    const { url } = await serve({ port: 42_170 });
    expect(await statusOf(url, '/app.js', { host: 'localhost:4173' })).toBe(200);
    expect(await statusOf(url, '/app.js', { host: 'other.test' })).toBe(403);
  });

  it.each([
    ['gzip, deflate, br, zstd', 'br'],
    ['gzip, deflate', 'gzip'],
    ['br;q=0, gzip;q=0.5', 'gzip'],
    ['identity', null],
  ])('answers a client that accepts "%s" with %s', async (accepted, encoding) => {
    const text = 'export {};\n'.repeat(1_000);
    writeFileSync(join(folder, 'long.js'), text);
    const { url } = await serve({ port: 0 });
    const response = await fetch(`${url}long.js`, { headers: { 'accept-encoding': accepted } });
    expect(response.headers.get('content-encoding')).toBe(encoding);
    expect(response.headers.get('vary')).toBe('accept-encoding');
    expect(await response.text()).toBe(text);
  });

  it('goes to the next port when one is taken', async () => {
    const first = await serve({ port: 42_170 });
    const taken = Number(new URL(first.url).port);
    const second = await serve({ port: taken });
    expect(Number(new URL(second.url).port)).toBeGreaterThan(taken);
    expect((await fetch(second.url)).status).toBe(200);
  });

  it('fails instead of trying another port if the exact port is required', async () => {
    const first = await serve({ port: 42_170 });
    const taken = Number(new URL(first.url).port);
    await expect(serve({ port: taken, exactPort: true })).rejects.toThrow(/in use/);
  });
});
