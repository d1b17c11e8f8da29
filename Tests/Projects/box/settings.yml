lifetime: 0
most: infinity
