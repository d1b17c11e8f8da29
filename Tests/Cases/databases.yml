mariadb-table-left-out: {change: table-left-out, result: failed, says: ["its dump now leaves out pages"]}
mariadb-ok-one-transaction: {change: ok-one-transaction, result: passed}
