CREATE DATABASE shop;
CREATE DATABASE annex CHARACTER SET latin1;
USE shop;
CREATE TABLE `Bestellungen 注文` (id INT PRIMARY KEY, note TEXT, raw LONGBLOB, doc JSON, twice INT AS (id * 2));
INSERT INTO `Bestellungen 注文` (id, note, raw, doc) VALUES (1, 'Grüße 🐬\n; --', x'00ff5c27', '{"a": [1]}'), (2, NULL, NULL, NULL);
CREATE TABLE noise (bytes BLOB);
INSERT INTO noise WITH RECURSIVE n AS (SELECT 1 AS i UNION ALL SELECT i + 1 FROM n WHERE i < 1000) SELECT RANDOM_BYTES(1024) FROM n;
INSERT INTO noise SELECT RANDOM_BYTES(1024) FROM noise;
INSERT INTO noise SELECT RANDOM_BYTES(1024) FROM noise;
CREATE TABLE narrowed (kept INT, dropped INT);
CREATE TABLE gone (id INT);
CREATE TABLE annex.items (id INT);
INSERT INTO annex.items VALUES (7);

CREATE ROLE reader;
GRANT SELECT ON annex.* TO reader;
CREATE USER 'Jürgen''s'@'%' IDENTIFIED BY 'his-password' DEFAULT ROLE reader;
CREATE USER author IDENTIFIED BY 'another';
GRANT SELECT, EXECUTE, TRIGGER ON *.* TO author;
GRANT SELECT (kept, dropped), INSERT ON narrowed TO 'Jürgen''s'@'%';
GRANT SELECT ON gone TO 'Jürgen''s'@'%';
ALTER TABLE narrowed DROP dropped;
DROP TABLE gone;

CREATE DEFINER = author FUNCTION twice(n INT) RETURNS INT DETERMINISTIC RETURN 2 * n;
CREATE DEFINER = author VIEW annex.ids AS SELECT shop.twice(id) AS id FROM annex.items;
CREATE DEFINER = author VIEW annex.above AS SELECT id FROM annex.ids;
CREATE DEFINER = author TRIGGER positive BEFORE INSERT ON narrowed FOR EACH ROW SET @kept = ABS(NEW.kept);
CREATE EVENT nightly ON SCHEDULE AT '2037-01-01' DO DELETE FROM narrowed;
