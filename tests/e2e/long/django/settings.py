"""An ordinary Django project. All that it knows of the platform is DATABASE_URL."""

import secrets

import dj_database_url

SECRET_KEY = secrets.token_hex()
ALLOWED_HOSTS = ["*"]
ROOT_URLCONF = "notes.urls"
INSTALLED_APPS = ["django.contrib.auth", "django.contrib.contenttypes", "notes"]
DATABASES = {"default": dj_database_url.config(conn_max_age=60, conn_health_checks=True)}
TIME_ZONE = "UTC"
