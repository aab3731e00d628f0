CREATE DATABASE shop CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE DATABASE `--empty ``ü`` '日本';` CHARACTER SET latin1;
CREATE DATABASE annex;
USE shop;
CREATE TABLE `Bestellungen 注文` (
  id INT AUTO_INCREMENT PRIMARY KEY, note TEXT, latin VARCHAR(20) CHARACTER SET latin1, price DOUBLE, flags BIT(3), at TIMESTAMP(6) NULL, raw LONGBLOB
);
INSERT INTO `Bestellungen 注文` VALUES (1, 'two\r\nlines \\ 🦭', 'crème', 0.1e0 + 0.2e0, b'101', '2020-02-29 01:02:03.456789', x'00ff0a0d');
-- In a dump this row is longer than the server's max_allowed_packet.
INSERT INTO `Bestellungen 注文` (raw) VALUES (REPEAT(x'00fe', 4500000));
CREATE TABLE noise ENGINE = Aria AS SELECT seq, RANDOM_BYTES(1024) AS bytes FROM seq_1_to_3000;
CREATE TABLE annex.items (id INT, FOREIGN KEY (id) REFERENCES shop.`Bestellungen 注文` (id));
INSERT INTO annex.items VALUES (1);
CREATE SEQUENCE numbers NOCACHE;
SELECT NEXTVAL(numbers);

CREATE ROLE reader;
GRANT SELECT ON shop.`Bestellungen 注文` TO reader;
CREATE USER 'Jürgen'@'%' IDENTIFIED BY 'his-password' WITH MAX_USER_CONNECTIONS 5;
GRANT reader TO 'Jürgen'@'%';
SET DEFAULT ROLE reader FOR 'Jürgen'@'%';
GRANT SELECT (id) ON shop.`Bestellungen 注文` TO 'Jürgen'@'%';
GRANT ALL ON annex.* TO 'Jürgen'@'%';

CREATE DEFINER = 'Jürgen'@'%' VIEW annex.ids AS SELECT id FROM shop.`Bestellungen 注文`;
CREATE DEFINER = 'Jürgen'@'%' VIEW annex.more_ids AS SELECT id FROM annex.ids;
CREATE FUNCTION twice(n INT) RETURNS INT DETERMINISTIC RETURN n /* a comment */ * 2;
CREATE TRIGGER priced BEFORE INSERT ON `Bestellungen 注文` FOR EACH ROW SET NEW.price = 1;
CREATE EVENT nightly ON SCHEDULE EVERY 1 DAY STARTS '2037-01-01' DO DELETE FROM noise;

-- Grants outlive their tables and columns.
CREATE USER veteran;
CREATE TABLE dropped (id INT);
CREATE TABLE narrowed (`a, (b); ``c` INT, dropped INT);
GRANT SELECT ON dropped TO veteran;
GRANT DELETE, SHOW VIEW, SELECT (`a, (b); ``c`, dropped), UPDATE (dropped) ON narrowed TO veteran WITH GRANT OPTION;
DROP TABLE dropped;
ALTER TABLE narrowed DROP COLUMN dropped;
