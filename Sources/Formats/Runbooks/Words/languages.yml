# The words by which the check notices that a block is not simply the next thing to type. A language that is added here,
# or under `runbook.words` of a manifest, needs no code. docs/profile.schema.json explains the keys and the notation.
#
# A phrase that ends in `!` leaves no doubt. With `reading: wide`, only a setting for that block can then decide.
english:
  common: >-
    the and is are was were be been to of for from with without that this these those it its if then when not you your
    will can should must has have had does each all any into at by or but after before until again there which what
    they them we first next now here only also how see use check verify make start stop create delete remove restore
    restart run wait rebuild
  fillers: then now next first finally please also and back
  machines: >-
    node nodes host hosts server servers machine machines master masters worker workers control controlplane vm vms vps nas
    pi pis laptop workstation pod pods container containers bastion box router hypervisor primary replica standby console
  steps: step phase stage part task
  place: |
    ^ on|from ? ? ? MACHINE ? $
    ^ on|from ? ? ? MACHINE , run|type|execute
    ^ as root on ? ? ? MACHINE
    ( on ? ? MACHINE )
    ^ ssh to|into ? ? ? MACHINE
    ^ run|execute|type * on ? ? MACHINE $
    ^|( on|from|inside|within ? ? ? MACHINE
    ^ on|inside ? NAME $|,
    ^ in the|a|its|that ? ? pod|container|shell|console|chroot $|,
    ^|, run|execute|type|do|paste|enter|perform * on|from|inside|in ? ? ? MACHINE
    be|is|are run|executed|typed|performed on|from|inside|in ? ? ? MACHINE
    commands|steps|everything ? ? run|runs on|from|inside ? ? ? MACHINE
    ^|, log|login|connect|ssh|exec|shell ? ? to|into|on|onto ? ? ? MACHINE
    ^|, log|login|connect * via|with|over|using|by ssh
    ^|, open|get|start a ? shell|session|terminal on|in|into|to|inside
    ^ as|become root $|,
  mention: |
    on|inside ? ? MACHINE
  operator: |
    laptop|workstation|desktop|macbook|localhost|locally
    local|your|own machine|computer
  everything: |
    everything|all * below|following|section|page|here
    all|every ? ? command|commands|step|steps
    ^|, run|do|execute everything
    rest|remainder of
    from here|now on
  above: |
    command|commands|block|step|line|lines above
    the above
    previous|preceding|last command|commands|block
  warning: |
    do not run|execute !
    don t run !
    never run|execute !
    not be run !
    do not do this !
    don t do this !
    never do this !
    last resort !
    reference only !
    excludefromrunall|ignore true !
    must|should not|never ? run|executed|used|execute
    not|t|never use|type|paste|execute|try|copy this|these|that|it
    ^|,|should|must|always|but avoid this|these|running
    not to do|run
    under no circumstances
    this|it|command ? destroys|wipes|erases|deletes ? ? ? data|everything
    ^ ❌|⛔|🚫|✗|✘|☠
    ^ wrong|bad|incorrect|danger|dangerous|destructive|deprecated|never ? $
    ^ don t $
    ^ do not $
    ^ ? ? avoid $
    not|t|never do|use|type any|the following|of
  prohibition: |
    ^|but|so do not * $
    ^|but|so don t * $
    ^|but|so avoid * $
    ^|but|so|and never * $
    never runs|uses ? ? $
    must|should not|never * $
    instead of ? ? $
    rather than ? ? $
  once: |
    not|t|never|cannot ? repeat|repeated|repeatable|rerun|redo|redone|retry|idempotent
    not|t|never|cannot ? re run
    not|t|never|cannot ? run|do|done|execute|executed|apply|restore|load|import * twice|again
    not|t|never|cannot * second time
    not|t|never|cannot * more than once
    unsafe|dangerous to repeat|rerun|re
    not|t|never safe to repeat|rerun|re|run
    only|exactly|just once $|,|(|)|per|and|because|since|or
    only run|do|execute|be ? ? once $|,|(|)|per|and|because|since|or
    only|exactly|just one time
    once|time only
    over|again|already , skip
    over|again|already , * , skip
    skip * if|when * over|again|already
    twice|again|repeating|second * discard|discards|destroy|destroys|lose|loses|overwrite|overwrites|corrupt|corrupts
  alternative: |
    ^ alternative|alternatively|or|otherwise|fallback !
    ( alternative !
    ^ plan b !
    ^ only if !
    ^ if that|this fails !
    ^ if that|this does not !
    ^ if that|this doesn t !
    ^ if the above !
    ^ option|method|variant|approach|path|case|scenario b|c|d|e|f|2|3|4|5|6|7|8|9 !
    ^ if it|that|this still fails|hangs
    ^ if that|this|it did|didn|is|isn not|t work|help|enough
    ^ if the problem|issue|error persists
    ^ instead|else|failing
    ^ you can|could also|instead
    another way|option
    either|one of the following|these
  variant: |
    ^ for ? ? ? ? $
    ^ if using|on
    ^ if you use|have|run|are
    ^ on|with|using|via NAME ? ? $
    ^ debian|ubuntu|rhel|centos|fedora|alpine|arch|macos|linux|windows ? ? $
  option: |
    ^ ? ? ? option|method|variant|approach|way $
  way: |
    ^ quick|fast|automatic|automated|manual|full|complete|partial|selective ? recovery|restore|restoration
  condition: |
    ^ if
  optional: |
    ^ optional $|,|(|step !
    ^ optionally !
    (|, optional )|,|$ !
    step is optional !
    ^ optional
    if needed|necessary|required|desired $|,|)
  description: |
    ^ it|this will ? ? ? $
    ^ the|this ? ? will ? ? ? $
    ^ the|this ? ? does|performs the|these ? ? $
    ^ the|this ? script|playbook|command $
    ^ what ? ? ? does $
  instruction: |
    ^ ask|call|click|connect|disconnect|enter|flash|insert|log|navigate|open|phone|plug|power|press|put WORD
    ^ reboot|reinstall|repeat|replace|restart|ring|run|swap|switch|turn|type|unplug|unseal|wait WORD
    ^ apply|copy|create|delete|edit|remove|restore|select|start|stop|upload the|a|an|all|each|this|these|your
  byHand: |
    ^|, plug|unplug|press|click|phone|ring|manually|physically WORD
    ^|, restart|reboot|reset|replace|power|switch|turn * router|modem|switch|cable|card
    ^|, wait ? ? ? minute|minutes|hour|hours
  command: |
    run|running|execute|executing|type|using|with|via|try|command $
  output: |
    output|prints|expected|shows|returns !
    should|will see !
    looks|look|something like !
  unless: |
    ^ for example|instance|each|every|now|reference|details|more|this|that
    ^ on the other hand
    not|t|never forget|hesitate|skip|omit
    ^ on success|failure|error|monday|tuesday|wednesday|thursday|friday|saturday|sunday
  placeholders: /path/to/ path/to/ x.x.x.x

french:
  common: >-
    les des du et est sont dans pour sur avec sans une ce cet cette ces cela pas vous votre vos au aux qui par puis ne
    être avant après tout tous toutes chaque aucun ou où à sa ses leur elle ils nous doit peut faut si l d n qu le
    vérifier vérifiez lancer lancez redémarrer arrêter restaurer supprimer créer
  fillers: puis ensuite enfin maintenant et alors toujours directement
  machines: >-
    serveur serveurs nœud nœuds noeud noeuds machine machines hôte hôtes maître master worker workers vm vps nas pi poste
    portable pod pods conteneur conteneurs container bastion routeur hyperviseur console
  steps: étape phase partie
  place: |
    ^ sur|depuis ? ? ? MACHINE ? $
    ^|( sur|depuis|dans|côté ? ? ? MACHINE
    ^ sur|depuis ? NAME $|,
    ^ à l intérieur ? ? ? MACHINE
    ^|, lancez|lancer|lance|exécutez|exécuter|exécute|tapez|taper|faites|faire * sur|depuis|dans ? ? ? MACHINE
    à lancer|exécuter|taper|faire * sur|depuis|dans ? ? ? MACHINE
    se|s|sont|est lance|lancent|exécute|exécutent|font|fait|exécutées|lancées sur|depuis|dans ? ? ? MACHINE
    connectez|connecte|connecter ? ? ? au|à|sur|aux ? ? MACHINE
    connectez|connecte|connecter|connexion * ssh
    ouvrez|ouvrir|ouvre un|une shell|session|terminal sur|dans
    entrez|entrer|entre dans ? MACHINE
    ^ en ? ? root $|,
  mention: |
    sur|dans ? ? MACHINE
  operator: |
    portable|poste|localement
    machine locale
    votre|ta machine|ordinateur
    en local
  everything: |
    tout ce qui suit
    toute|toutes|tous ? commandes|étapes|suite|procédure|section
    ^|, lancez|exécutez|faites tout
    à partir d|de ici|maintenant
  above: |
    commande|commandes|bloc|étape|ligne|lignes ? dessus|précédente|précédentes|précédent|haut
    ce qui précède
  warning: |
    ne|n ? lancez|lance|exécutez|exécute|tapez|tape|faites|fais|utilisez|utilise ? pas|jamais
    ne ? pas|jamais ? lancer|exécuter|taper|faire|utiliser
    ne ? ? pas|jamais être lancée|lancé|exécutée|exécuté|lancées|exécutées|utilisée
    dernier recours
    à éviter|proscrire
    à titre indicatif
    pour mémoire $
    détruit|efface|supprime ? ? ? données
    ^ ❌|⛔|🚫|✗|✘|☠
    ^ mauvais|mauvaise|faux|incorrect|interdit|danger|dangereux|destructif|obsolète ? $
  prohibition: |
    ^|mais ne|n ? ? pas|jamais * $
    ^|mais jamais|évitez|éviter * $
    au lieu de|d ? $
    plutôt que|qu ? ? $
  once: |
    une seule fois
    qu une fois $|,|(|)|par|car
    ne ? répétez|répète|relancez|relance|refaites|refais|rejouez|recommencez ? pas|jamais
    pas|jamais ? répéter|relancer|refaire|rejouer|recommencer|répétée|relancée|rejouée|idempotent|idempotente
    pas|jamais * deux|deuxième|seconde fois
    recommencez , sautez|passez|ignorez
  alternative: |
    ^ ou|sinon|alternativement|autrement|alternative|variante
    ^ autre possibilité|option|méthode|solution
    ^ si cela|ça|ceci ne|n ? ? pas
    ^ si cela|ça|ceci échoue
    ^ si le|l problème|erreur persiste
    ^ en cas d échec
    ^ à défaut
    ^ à la place
    ^ seulement|uniquement si
    ^ option|méthode|solution|cas|scénario|plan b|c|d|e|f|2|3|4|5|6|7|8|9
    ^ ? pouvez|peut|peux aussi|également
    au choix
  variant: |
    ^ pour le|la|les|l|un|une ? ? ? $
    ^ pour|sous|avec|via NAME ? ? $
    ^ si vous utilisez|avez|êtes
  option: |
    ^ ? option|méthode|variante ? ? $
  way: |
    ^ restauration|récupération rapide|automatique|manuelle|complète|partielle
  condition: |
    ^ si
  optional: |
    ^|(|, facultatif|facultative|optionnel|optionnelle $|,|) !
    ^ étape facultative|optionnelle !
    si besoin|nécessaire $|,|)
  description: |
    ^ le|ce|cela|il ? va ? ? $
    ^ ce que fait
  instruction: |
    ^ appelez|appuyez|attendez|allumez|branchez|cliquez|connectez|débranchez|demandez|éteignez|insérez|lancez WORD
    ^ ouvrez|prévenez|rebranchez|redémarrez|réinstallez|relancez|remplacez|répétez|saisissez|tapez|exécutez WORD
    ^ appeler|appuyer|attendre|allumer|brancher|cliquer|débrancher|demander|éteindre|insérer|lancer|contactez WORD
    ^ ouvrir|prévenir|rebrancher|redémarrer|réinstaller|relancer|remplacer|répéter|saisir|taper|exécuter|contacter WORD
  byHand: |
    ^|, branchez|débranchez|rebranchez|appuyez|cliquez|appelez|brancher|débrancher|appuyer|cliquer|appeler WORD
    ^|, redémarrez|redémarrer|remplacez|remplacer|éteignez|éteindre|allumez|allumer * routeur|modem|box|switch|câble|carte
    ^|, attendez|attendre ? ? ? minute|minutes|heure|heures
  command: |
    lancez|lancer|relancez|relancer|exécutez|exécuter|tapez|taper|avec|via|commande $
  output: |
    sortie|résultat|attendu|attendue|affiche|renvoie|retourne
    devez|devriez|dois voir|obtenir
  unless: |
    ^ pour le moment|détail
    ^ pour l instant
    oubliez|oublier|hésitez ? pas
    pas oublier|hésiter
  placeholders: /chemin/vers/ chemin/vers/ votre_ votre- aaaammjj aaaa-mm-jj
