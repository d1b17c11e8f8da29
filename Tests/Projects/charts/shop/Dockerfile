FROM scratch AS programs
COPY vendor/ /
RUN mkdir -m 1777 /tmp
FROM programs
COPY app/ /
RUN sh -n /start
ENV PATH=/bin
CMD ["/start"]
