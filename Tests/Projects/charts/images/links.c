// A link shortener for an image with nothing else in it. It holds one SQLite connection open.
#define _GNU_SOURCE
#include <netinet/in.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
static sqlite3 *db;
static int failed;

static char *query(const char *sql, const char *parameter) {
    sqlite3_stmt *statement;
    static char *out;
    free(out);
    out = 0;
    if (sqlite3_prepare_v2(db, sql, -1, &statement, 0)) {
        failed = 1;
        return 0;
    }
    if (parameter)
        sqlite3_bind_text(statement, 1, parameter, -1, 0);
    int r = sqlite3_step(statement);
    if (r == SQLITE_ROW && sqlite3_column_text(statement, 0))
        out = strdup((char *)sqlite3_column_text(statement, 0));
    if (sqlite3_finalize(statement))
        failed = 1;
    return out;
}

static void answer(int client, int code, const char *location, const char *body) {
    if (failed) {
        code = 500;
        location = 0;
        body = sqlite3_errmsg(db);
        fprintf(stderr, "database: %s\n", body);
    }
    if (!body)
        body = "";
    dprintf(client, "HTTP/1.1 %d X\r\nConnection: close\r\n%s%s%sContent-Length: %zu\r\n\r\n%s", code,
            location ? "Location: " : "", location ? location : "", location ? "\r\n" : "", strlen(body), body);
}

static void stop(int n) {
    _exit(0);
}

int main(void) {
    signal(SIGPIPE, SIG_IGN);
    signal(SIGTERM, stop);
    if (sqlite3_open(getenv("db_url") ?: "/data/urls.sqlite", &db)) {
        fputs("cannot open the database\n", stderr);
        return 101;
    }
    sqlite3_busy_timeout(db, 5000);
    query(
        "create table if not exists urls (id integer primary key autoincrement, long_url text not null, short_url text "
        "not null, hits integer not null)",
        0);
    if (failed) {
        fprintf(stderr, "cannot make the table: %s\n", sqlite3_errmsg(db));
        return 101;
    }
    int listener = socket(AF_INET, SOCK_STREAM, 0), one = 1;
    setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &one, sizeof one);
    struct sockaddr_in at = {AF_INET, htons(atoi(getenv("port") ?: "4567"))};
    if (bind(listener, (void *)&at, sizeof at) || listen(listener, 64))
        return 1;
    for (;;) {
        int client = accept(listener, 0, 0), n = 0, r;
        char request[16384] = "", method[16], path[1024], *body = 0, *value;
        struct timeval t = {1};
        setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &t, sizeof t);
        while ((r = read(client, request + n, sizeof request - 1 - n)) > 0) {
            n += r;
            if (!(body = strstr(request, "\r\n\r\n")))
                continue;
            body += 4;
            value = strcasestr(request, "content-length:");
            if (!value || strlen(body) >= atoi(value + 15))
                break;
        }
        failed = 0;
        if (!body || sscanf(request, "%15s %1023s", method, path) != 2)
            ;
        else if (!strcmp(path, "/"))
            answer(client, 200, 0, "<html>links</html>\n");
        else if (!strcmp(path, "/api/version"))
            answer(client, 200, 0, "1");
        else if (!strcmp(path, "/api/siteurl"))
            answer(client, 200, 0, getenv("site_url"));
        else if (!strcmp(path, "/api/all"))
            answer(
                client, 200, 0,
                query(
                    "select json_group_array(json_object('shortlink',short_url,'longlink',long_url,'hits',hits)) from "
                    "urls",
                    0));
        else if (!strcmp(path, "/api/new") && !strcmp(method, "POST")) {
            value = query(
                "insert into urls(long_url,short_url,hits) select ?1->>'longlink', "
                "coalesce(nullif(?1->>'shortlink',''),lower(hex(randomblob(2)))), 0 where not exists (select 1 from "
                "urls where short_url=?1->>'shortlink') returning short_url",
                body);
            answer(client, value ? 201 : 409, 0, value);
        } else if (!strncmp(path, "/api/del/", 9) && !strcmp(method, "DELETE")) {
            value = query("delete from urls where short_url=?1 returning id", path + 9);
            answer(client, value ? 200 : 404, 0, value);
        } else {
            value = query("update urls set hits=hits+1 where short_url=?1 returning long_url", path + 1);
            answer(client, value ? 308 : 404, value, value ? "" : "<html>no such link</html>");
        }
        close(client);
    }
}
