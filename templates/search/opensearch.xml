{% load i18n static %}{% get_current_language as LANGUAGE_CODE %}<?xml version="1.0" encoding="UTF-8"?>
<OpenSearchDescription xmlns="http://a9.com/-/spec/opensearch/1.1/">
<ShortName>{% translate "Cluster search" %}</ShortName>
<Description>{% translate "The cluster’s plans, decisions, firms, courses and findings" %}</Description>
<Language>{{ LANGUAGE_CODE }}</Language>
<InputEncoding>UTF-8</InputEncoding>
<OutputEncoding>UTF-8</OutputEncoding>
<Url type="text/html" method="get" template="{{ search }}?q={searchTerms}"/>
<Url type="application/opensearchdescription+xml" rel="self" template="{{ self }}"/>
</OpenSearchDescription>
