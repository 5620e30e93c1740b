import type { Page } from '@playwright/test';

/** Slows the network to 1.6 Mbit/s, with 150 ms added to every request, and optionally the CPU. */
export const slowDown = async (page: Page, { cpuFactor = 1 } = {}): Promise<void> => {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Network.enable');
  await devtools.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: 150,
    downloadThroughput: 1_600_000 / 8,
    uploadThroughput: 750_000 / 8,
  });
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: cpuFactor });
};
