/**
 * These pages load together, because they compress better as one file.
 * @module
 */
export { AlliancePage } from './alliance.tsx'
export { PasswordPage } from './password.tsx'
export { PerformancePage } from './performance.tsx'
export { SettingsPage } from './settings.tsx'
