/**
 * The tables of a chain in MySQL, MariaDB or PostgreSQL. The driver, `mysql2` or `pg`, is loaded
 * when a database is opened.
 * @module
 */
export * from '@bcos-ts/storage-crud/internal/sql'
