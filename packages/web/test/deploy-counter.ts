import type { Page } from 'playwright-core'

/**
 * On the page Contracts, by clicks: compiles the example, deploys it with a new key, and calls it. `label` is the argument of
 * its constructor.
 */
export async function deployCounter(page: Page, label: string): Promise<void> {
  await page.getByRole('button', { name: 'Compile' }).click()
  const deploy = page.getByRole('region', { name: 'Deploy Counter' })
  await deploy.getByLabel('initial').fill(label)
  await deploy.getByLabel('Publish the name and the ABI').check()
  await deploy.getByRole('button', { name: 'Sign and deploy' }).click()
  const dialog = page.getByRole('dialog', { name: 'New key' })
  await dialog.getByLabel('Name of the key').fill('ann')
  await dialog.getByLabel('New passphrase').fill('correct horse')
  await dialog.getByLabel('Repeat the passphrase').fill('correct horse')
  await dialog.getByRole('button', { name: 'Create' }).click()
  await page.getByRole('heading', { name: 'Counter', level: 1, exact: true }).waitFor()
  const add = page.locator('details', { hasText: 'add' })
  await add.locator('summary').click()
  await add.getByLabel('amount').fill('5')
  await add.getByRole('button', { name: 'Sign and send' }).click()
  await add.getByRole('definition').getByText('5', { exact: true }).waitFor()
  await add.getByText('count: 5').waitFor()
}
